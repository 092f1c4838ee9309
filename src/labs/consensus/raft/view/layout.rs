//! Layout for the log visualization: one row per server and one column per index, with the newest
//! entries on the right. Lengths are in SVG units. This module does not depend on Leptos.

use std::collections::{BTreeMap, BTreeSet};

use crate::raft::inspector::{effective_members, membership_label};
use crate::raft::log::{Command, Entry, Index, Term};
use crate::raft::overwrite::Overwrite;
use crate::raft::queries::{leader, servers};
use crate::raft::quorum::{Membership, Voters};
use crate::raft::reachability::is_isolated;
use crate::raft::roster::{describe_command, key_name, node_name, server_numbers};
use crate::raft::{Message, Raft, Role, Server};
use hb_sim::protocol::{Cluster, NodeId, Status};

/// The height of the column headers.
const HEADER_HEIGHT: f64 = 22.0;
/// The space between the cells of two rows, which holds markers and overwritten entries.
const ROW_GAP: f64 = 20.0;
/// The space for the ellipsis that stands for hidden entries.
const ELLIPSIS_WIDTH: f64 = 18.0;
/// How far past the last column the nextIndex marker is when its index has no column.
const NEXT_MARKER_OVERHANG: f64 = 4.0;
/// The space after the last column for the nextIndex marker.
const NEXT_MARKER_WIDTH: f64 = 12.0;
/// The minimum width of a column that shows only the term.
const COMPACT_COLUMN_WIDTH: f64 = 18.0;
/// The maximum number of colors in the legend.
const MAX_LEGEND_TERMS: usize = 3;
/// The width below which row headers and cells use their narrow sizes.
const NARROW_BREAKPOINT: f64 = 440.0;
/// The least height of a cell, which still fits a term above a command.
const MIN_CELL_HEIGHT: f64 = 32.0;
/// The height beyond which cells stop growing to fill the frame.
const MAX_CELL_HEIGHT: f64 = 44.0;
/// The height of everything but the rows.
const MARGINS: f64 = HEADER_HEIGHT + 4.0;
/// The largest value that fits in a cell along with its key.
const MAX_VALUE_WITH_KEY: u32 = 999;
/// The most characters of server numbers that fit in a cell.
const MAX_MEMBERS_CHARS: usize = 7;

/// The layout of the log visualization.
#[derive(Clone, Debug, PartialEq)]
pub struct LogsLayout {
    /// The visible columns.
    pub columns: Columns,
    /// One row per server, starting with S1.
    pub rows: Vec<Row>,
    /// The terms of the visible committed entries in ascending order, limited to what fits in the
    /// legend.
    pub committed_terms: Vec<Term>,
}

/// The visible range of indices and its geometry.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Columns {
    /// The first visible index.
    pub first: Index,
    /// The last visible index.
    pub last: Index,
    /// The left edge of the first column.
    pub left: f64,
    /// The width of one column.
    pub width: f64,
    /// The height of one cell.
    pub cell_height: f64,
    /// Whether cells are too narrow for the command and show only the term.
    pub is_compact: bool,
    /// The first visible index when scrolled to the newest entries.
    pub default_first: Index,
    /// The highest index in any log.
    pub newest: Index,
}

/// The row for one server and its log.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The server's node ID.
    pub node: NodeId,
    /// The top edge of the row.
    pub y: f64,
    /// The server's display name.
    pub name: String,
    /// The server's state, such as "leader", "down", or "new member". It sets the row's style.
    pub state: &'static str,
    /// The label for that state, or the candidate the server voted for.
    pub role: String,
    /// The server's term, and whether it is isolated from a quorum.
    pub subtitle: String,
    /// The accessible description of the row.
    pub description: String,
    /// The visible entries.
    pub cells: Vec<Cell>,
    /// The entry most recently removed at each visible index.
    pub overwritten: BTreeMap<Index, CellContent>,
    /// The right edge of the snapshot, or `None` if it covers no visible column.
    pub snapshot_right: Option<f64>,
    /// The contents of the snapshot, such as `x=3`.
    pub snapshot_text: String,
    /// The leader's view of this follower's progress.
    pub markers: Option<ProgressMarkers>,
    /// The last entry, if the log ends before the first visible column.
    pub offscreen_end: Option<LogEnd>,
}

/// The end of a log that has no visible entries.
#[derive(Clone, Debug, PartialEq)]
pub struct LogEnd {
    /// The index of the last entry.
    pub index: Index,
    /// The abbreviated command, such as `x=3`.
    pub text: String,
}

/// The cell for one log entry.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    /// The log index.
    pub index: Index,
    /// The left edge.
    pub x: f64,
    /// What the cell shows.
    pub content: CellContent,
    /// Whether this server knows that the entry is committed.
    pub is_committed: bool,
    /// Whether a majority has the same entry at this index.
    pub is_on_majority: bool,
    /// Whether the entry is still in flight to this server.
    pub is_in_flight: bool,
}

/// The contents of a cell, which stay the same until the entry is replaced.
#[derive(Clone, Debug, PartialEq)]
pub struct CellContent {
    /// The entry's term.
    pub term: Term,
    /// The abbreviated command, such as `x=3`.
    pub text: String,
    /// The full description, shown on hover.
    pub tooltip: String,
    /// Whether the same command appears earlier in the log.
    pub is_duplicate: bool,
}

/// The leader's view of a follower's progress, as x coordinates in its row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ProgressMarkers {
    /// The matchIndex marker, at the right edge of the last entry known to match.
    pub match_x: f64,
    /// The nextIndex marker, at the center of the next entry to send.
    pub next_x: f64,
}

impl Columns {
    /// Fits as many of the newest columns as possible. If `preloaded` is set, the logs are presets
    /// whose terms matter most, so columns shrink to show only the term when needed.
    fn new(last: Index, width: f64, cell_height: f64, preloaded: bool) -> Self {
        let (left, full_width) =
            if width < NARROW_BREAKPOINT { (96.0, 40.0) } else { (104.0, 58.0) };

        // Leave room for the next entry.
        let needed = last.saturating_add(1);
        let fit = |available: f64, column_width: f64| {
            let counts =
                (1..=needed).take_while(|count| f64::from(*count) * column_width <= available);
            counts.last().unwrap_or(1)
        };

        let is_compact = preloaded && fit(width - left, full_width) < needed;
        let column_width = if is_compact {
            ((width - left) / f64::from(needed)).floor().max(COMPACT_COLUMN_WIDTH)
        } else {
            full_width
        };

        let all = Self {
            first: 1,
            last,
            left,
            width: column_width,
            cell_height,
            is_compact,
            default_first: 1,
            newest: last,
        };
        if fit(width - left, column_width) >= last.max(1) {
            return all;
        }

        // Hide the oldest entries behind an ellipsis.
        let visible = fit(width - left - ELLIPSIS_WIDTH - NEXT_MARKER_WIDTH, column_width);
        let first = last.saturating_sub(visible).saturating_add(1);
        Self { first, left: left + ELLIPSIS_WIDTH, default_first: first, ..all }
    }

    /// Scrolls back so that the visible range starts at `first`.
    fn scrolled_to(self, first: Option<Index>) -> Self {
        match first {
            Some(first) if first < self.default_first => {
                let first = first.max(1);
                Self {
                    first,
                    // Leave room on the right for the ellipsis that indicates newer entries.
                    last: first.saturating_add(self.page_size()).saturating_sub(1),
                    ..self
                }
            }
            _ => self,
        }
    }

    /// Returns the number of entries visible at once when scrolled back.
    pub fn page_size(&self) -> Index {
        self.newest.saturating_sub(self.default_first).max(1)
    }

    /// Returns the scroll position that shows entries from `first` on, or `None` to follow the
    /// newest.
    pub fn scroll_position(&self, first: Index) -> Option<Index> {
        (first < self.default_first).then_some(first.max(1))
    }

    /// Returns the right edge of the last column.
    pub fn right(&self) -> f64 {
        self.x(self.last) + self.width
    }

    /// Returns the left edge of an index's column. Hidden older indices map to just before the
    /// first column.
    pub fn x(&self, index: Index) -> f64 {
        match index.checked_sub(self.first) {
            Some(offset) => self.left + f64::from(offset) * self.width,
            None => self.left - self.width,
        }
    }

    /// Returns `true` if `index` is visible.
    fn contains(&self, index: Index) -> bool {
        (self.first..=self.last).contains(&index)
    }

    /// Iterates over the visible indices.
    pub fn indices(&self) -> impl Iterator<Item = Index> + use<> {
        self.first..=self.last
    }
}

impl LogsLayout {
    /// Returns the smallest height that fits a cluster's logs.
    pub fn min_height(world: &Cluster<Raft>) -> f64 {
        MARGINS + row_count(world) * (MIN_CELL_HEIGHT + ROW_GAP)
    }

    /// Lays out a cluster's logs in the given size. Shows the entries from index `first` on, or the
    /// newest if it is `None`. `overwrites` are those that have happened so far.
    pub fn new(
        world: &Cluster<Raft>,
        overwrites: &[Overwrite],
        (width, height): (f64, f64),
        first: Option<Index>,
    ) -> Self {
        let last = servers(world)
            .map(|(_, server)| server.log.last().index)
            .chain(overwrites.iter().map(|old| old.index))
            .max();
        let is_preloaded = world.protocol().params().initial_logs.term > 0;
        let cell_height = ((height - MARGINS) / row_count(world) - ROW_GAP)
            .clamp(MIN_CELL_HEIGHT, MAX_CELL_HEIGHT);
        let columns =
            Columns::new(last.unwrap_or(0), width, cell_height, is_preloaded).scrolled_to(first);

        let row_height = columns.cell_height + ROW_GAP;
        let rows: Vec<Row> = (0_u32..)
            .zip(servers(world))
            .map(|(offset, (node, server))| {
                let y = HEADER_HEIGHT + f64::from(offset) * row_height;
                Row::new(world, node, server, overwrites, &columns, y)
            })
            .collect();

        Self { columns, committed_terms: committed_terms(&rows), rows }
    }
}

impl Row {
    /// Lays out a server's row with its top edge at `y`.
    fn new(
        world: &Cluster<Raft>,
        node: NodeId,
        server: &Server,
        overwrites: &[Overwrite],
        columns: &Columns,
        y: f64,
    ) -> Self {
        let status = world.status(node);
        let members = effective_members(world);
        let membership = membership_label(members, node);
        let lacks_quorum = status == Status::Up && is_isolated(world, (node, server));
        let isolation_suffix = if lacks_quorum { ", isolated" } else { "" };

        // The markers and the overwritten entries use the same space.
        let overwritten = overwritten(overwrites, node, columns);
        let markers = leader(world)
            .filter(|(id, _)| *id != node && overwritten.is_empty())
            .and_then(|(_, leader)| progress_markers(leader, node, columns));

        Self {
            node,
            y,
            name: node_name(node),
            state: state_label(server, status, membership),
            role: role_label(server, status, membership),
            subtitle: format!("term {}{isolation_suffix}", server.current_term),
            description: describe_server(server, node, status) + isolation_suffix,
            cells: cells(world, node, server, columns, members),
            overwritten,
            snapshot_right: snapshot_right(server, columns),
            snapshot_text: server.snapshot.machine.describe().replace(" = ", "="),
            markers,
            offscreen_end: offscreen_end(server, columns),
        }
    }
}

fn row_count(world: &Cluster<Raft>) -> f64 {
    let params = world.protocol().params();
    f64::from(params.servers + params.spares)
}

/// Returns the latest terms that have visible committed entries.
fn committed_terms(rows: &[Row]) -> Vec<Term> {
    let cells = rows.iter().flat_map(|row| &row.cells);
    let terms = cells.filter(|cell| cell.is_committed).map(|cell| cell.content.term);
    let terms: BTreeSet<Term> = terms.collect();
    let latest = terms.iter().rev().take(MAX_LEGEND_TERMS).rev();
    latest.copied().collect()
}

fn state_label(server: &Server, status: Status, membership: Option<&'static str>) -> &'static str {
    match (status, &server.role) {
        (Status::Crashed, _) => "down",
        (Status::Paused, _) => "paused",
        (_, Role::Leader(_)) => "leader",
        (_, Role::Candidate(_)) => "candidate",
        (_, Role::PreCandidate(_)) => "pre-vote",
        (_, Role::Follower) => membership.unwrap_or("follower"),
    }
}

/// Returns the role label. For a follower, its vote in this term is more informative.
fn role_label(server: &Server, status: Status, membership: Option<&'static str>) -> String {
    match (status, &server.role, server.voted_for) {
        (Status::Crashed, ..) => "✗ down".to_owned(),
        (Status::Up, Role::Follower, Some(vote)) if membership.is_none() => {
            format!("voted {}", node_name(vote))
        }
        _ => state_label(server, status, membership).to_owned(),
    }
}

fn describe_server(server: &Server, node: NodeId, status: Status) -> String {
    let last = server.log.last().index;
    format!(
        "{}, {}, term {}; last log index {last}, commit index {}",
        node_name(node),
        role_label(server, status, None),
        server.current_term,
        server.commit_index
    )
}

/// Returns the visible entries in a server's log, followed by those in flight to it.
fn cells(
    world: &Cluster<Raft>,
    node: NodeId,
    server: &Server,
    columns: &Columns,
    members: Membership,
) -> Vec<Cell> {
    let deduplicate = world.protocol().params().rules.deduplicate;
    let cell = |(index, entry): (Index, &Entry)| {
        let original = server.log.duplicate_of(index);
        Cell {
            index,
            x: columns.x(index),
            content: CellContent {
                term: entry.term,
                text: abbreviate(&entry.command),
                tooltip: format!(
                    "entry {index}, term {}: {}{}",
                    entry.term,
                    describe_command(&entry.command),
                    describe_duplicate(original, deduplicate)
                ),
                is_duplicate: original.is_some(),
            },
            is_committed: index <= server.commit_index,
            is_on_majority: members.is_quorum(replicas_of(world, index, entry)),
            is_in_flight: false,
        }
    };

    let stored =
        columns.indices().filter_map(|index| Some((index, server.log.get(index)?))).map(cell);

    let incoming = in_flight_entries(world, node, server.log.last().index);
    let incoming = incoming.into_iter().filter(|(index, _)| columns.contains(*index));
    let incoming = incoming.map(|(index, entry)| Cell {
        is_committed: false,
        is_on_majority: false,
        is_in_flight: true,
        ..cell((index, entry))
    });

    stored.chain(incoming).collect()
}

/// Returns the entry most recently removed at each visible index of a server's log.
fn overwritten(
    overwrites: &[Overwrite],
    node: NodeId,
    columns: &Columns,
) -> BTreeMap<Index, CellContent> {
    let cell = |&Overwrite { index, entry, .. }: &Overwrite| {
        let term = entry.term;
        let command = describe_command(&entry.command);
        let content = CellContent {
            term,
            text: abbreviate(&entry.command),
            tooltip: format!("overwritten entry {index}, term {term}: {command}"),
            is_duplicate: false,
        };
        (index, content)
    };

    let is_visible = |old: &&Overwrite| old.node == node && columns.contains(old.index);
    overwrites.iter().filter(is_visible).map(cell).collect()
}

/// Returns the entries in flight to a server that lie past the end of its log.
fn in_flight_entries(world: &Cluster<Raft>, node: NodeId, last: Index) -> BTreeMap<Index, &Entry> {
    let envelopes = world.in_flight().filter(|(_, envelope)| envelope.to == node);
    let entries = envelopes.flat_map(|(_, envelope)| match &envelope.message {
        Message::AppendEntries { prev, entries, .. } => {
            (prev.index.saturating_add(1)..).zip(entries.iter()).collect()
        }
        _ => Vec::new(),
    });
    entries.filter(|(index, _)| *index > last).collect()
}

/// Returns the servers that have an entry. A compacted entry was committed, so it counts.
fn replicas_of(world: &Cluster<Raft>, index: Index, entry: &Entry) -> Voters {
    let has = |server: &Server| {
        index <= server.log.last_included().index || server.log.get(index) == Some(entry)
    };
    let replicas = servers(world).filter(|(_, server)| has(server));
    replicas.map(|(node, _)| node).collect()
}

/// Explains why a command appears in the log twice.
fn describe_duplicate(original: Option<Index>, deduplicate: bool) -> String {
    let effect = if deduplicate { "it is applied only once" } else { "it is applied again" };
    original.map_or_else(String::new, |original| {
        format!(", a retry of entry {original} because the client got no response; {effect}")
    })
}

/// Abbreviates a command to fit a 40-pixel cell.
fn abbreviate(command: &Command) -> String {
    match command {
        Command::Noop => "no-op".to_owned(),
        Command::Write(write) if write.value <= MAX_VALUE_WITH_KEY => {
            format!("{}={}", key_name(write.key), write.value)
        }
        Command::Write(write) => write.value.to_string(),
        Command::ConfChange(members) if members.is_joint() => "joint".to_owned(),
        Command::ConfChange(members) => match server_numbers(members.new) {
            numbers if numbers.chars().count() <= MAX_MEMBERS_CHARS => numbers,
            _ => "config".to_owned(),
        },
    }
}

fn snapshot_right(server: &Server, columns: &Columns) -> Option<f64> {
    let end = server.log.last_included().index.min(columns.last);
    (end >= columns.first).then(|| columns.x(end) + columns.width)
}

/// Returns the end of a log that stops before the first visible column, as it does on a server that
/// has been down for a long time.
fn offscreen_end(server: &Server, columns: &Columns) -> Option<LogEnd> {
    let index = server.log.last().index;
    let entry = server.log.get(index)?;
    (index < columns.first).then(|| LogEnd { index, text: abbreviate(&entry.command) })
}

/// Places the leader's matchIndex and nextIndex for a follower, if it is a member.
fn progress_markers(leader: &Server, node: NodeId, columns: &Columns) -> Option<ProgressMarkers> {
    let Role::Leader(leader_state) = &leader.role else {
        return None;
    };
    let peer = leader_state.peer(node).filter(|_| leader.members.all().contains(node))?;

    // When scrolled back, the markers are offscreen to the right.
    if columns.last < columns.newest && peer.next_index > columns.last {
        return None;
    }

    Some(ProgressMarkers {
        match_x: columns.x(peer.match_index) + columns.width,
        next_x: match peer.next_index {
            // Hidden entries and indices past the end have no column. Put the marker at the edge,
            // to the right of the matchIndex marker.
            next if next < columns.first => columns.left,
            next if next > columns.last => columns.x(next) + NEXT_MARKER_OVERHANG,
            next => columns.x(next) + columns.width / 2.0,
        },
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::LAB;
    use hb_sim::{History, link};

    fn logs(run: &str, width: f64) -> LogsLayout {
        let run = link::decode_strict(&LAB, run).unwrap();
        let history = History::<Cluster<Raft>>::simulate(&run);
        LogsLayout::new(&history.world_at(run.cursor), &[], (width, 0.0), None)
    }

    #[test]
    fn fits_phone_and_desktop_widths() {
        for scenario in LAB.scenarios {
            for width in [300.0, 720.0] {
                let logs = logs(&format!("scenario={};at=end", scenario.id), width);
                for row in &logs.rows {
                    let cells = row.cells.iter();
                    let right = cells.map(|cell| cell.x + logs.columns.width).fold(0.0, f64::max);
                    assert!(right <= width, "{}: {right} of {width}", scenario.id);

                    let marker_x =
                        row.markers.map_or(0.0, |markers| markers.next_x.max(markers.match_x));
                    let limit = width + NEXT_MARKER_OVERHANG;
                    assert!(marker_x <= limit, "{}: {marker_x} of {width}", scenario.id);
                }
            }
        }
    }

    #[test]
    fn long_log_shows_newest_entries() {
        let long = "scenario=writes;writes=20ms;do=10ms:timeout:n3;at=end";
        let Columns { first, last, .. } = logs(long, 300.0).columns;
        assert!(first > 1 && last - first < 7, "{first} to {last}");

        // The logs from Figure 7 are shown in full.
        let preloaded = logs("scenario=figure-7", 328.0).columns;
        assert_eq!((preloaded.first, preloaded.last, preloaded.is_compact), (1, 12, true));
        assert_eq!(logs("scenario=writes;at=end", 720.0).columns.first, 1);
    }

    #[test]
    fn scrolls_to_older_entries() {
        let run = link::decode_strict(&LAB, "scenario=crash;at=end").unwrap();
        let world = History::<Cluster<Raft>>::simulate(&run).world_at(run.cursor);
        let columns = |first| LogsLayout::new(&world, &[], (328.0, 0.0), first).columns;

        let newest = columns(None);
        assert!(newest.first > 20 && newest.last == newest.newest);

        let older = columns(Some(5));
        assert_eq!((older.first, older.default_first), (5, newest.first));
        assert!(older.last > 7 && older.right() + ELLIPSIS_WIDTH <= 328.0, "{older:?}");

        // Scrolling to the newest entries resumes following them.
        assert_eq!(columns(Some(newest.first)), newest);
        assert_eq!(older.scroll_position(newest.first), None);
    }

    #[test]
    fn labels_log_that_ends_offscreen() {
        let logs = logs("scenario=crash;do=10ms:timeout:n3,264ms:crash:n3;at=end", 328.0);
        assert!(logs.rows[0].cells.is_empty());
        let end = logs.rows[0].offscreen_end.clone().unwrap();
        assert_eq!((end.index, end.text.as_str()), (6, "x=5"));
        assert_eq!(logs.rows[1].offscreen_end, None);
    }

    #[test]
    fn legend_lists_visible_committed_terms() {
        assert_eq!(logs("scenario=crash;at=500ms", 328.0).committed_terms, [1, 2]);
        assert_eq!(logs("scenario=election", 328.0).committed_terms, [0; 0]);
    }

    #[test]
    fn follower_shows_its_vote() {
        let logs = logs("scenario=crash;at=500ms", 328.0);
        let roles: Vec<&str> = logs.rows.iter().map(|row| row.role.as_str()).collect();
        assert_eq!(roles, ["✗ down", "voted S3", "leader", "voted S3", "voted S3"]);
    }

    #[test]
    fn marks_uncommitted_entries_on_majority() {
        let logs = logs("scenario=figure-8", 300.0);
        let s1 = &logs.rows[0];
        let states: Vec<(Term, bool, bool)> = s1
            .cells
            .iter()
            .filter(|cell| !cell.is_in_flight)
            .map(|cell| (cell.content.term, cell.is_on_majority, cell.is_committed))
            .collect();

        assert_eq!(states, [(1, true, false), (2, true, false), (4, false, false)]);
        assert_eq!((s1.state, s1.markers), ("leader", None));
        assert_eq!(logs.rows[4].role, "✗ down");
    }

    #[test]
    fn marks_follower_progress() {
        let logs = logs("scenario=figure-8", 300.0);
        let markers = logs.rows[2].markers.unwrap();
        // S3 has two entries, and the third is in flight.
        assert_eq!(markers.match_x, logs.columns.x(3));
        assert!(markers.next_x > markers.match_x);
    }

    #[test]
    fn next_marker_stays_right_of_match_marker() {
        let logs = logs("scenario=snapshot;at=610ms", 300.0);
        assert!(logs.columns.first > 3, "{:?}", logs.columns);
        let mut markers = logs.rows.iter().filter_map(|row| row.markers);

        // The matchIndex marker is drawn 8 pixels left of its position.
        let is_right = |markers: ProgressMarkers| markers.next_x > markers.match_x - 8.0;
        assert!(markers.all(is_right), "{:?}", logs.rows);
    }

    #[test]
    fn tooltip_explains_duplicate_command() {
        let logs = logs("scenario=after-commit;at=end", 720.0);
        let cells = logs.rows[2].cells.iter();
        let duplicates: Vec<&str> = cells
            .filter(|cell| cell.content.is_duplicate)
            .map(|cell| cell.content.tooltip.as_str())
            .collect();

        assert_eq!(
            duplicates,
            ["entry 4, term 2: x = 1, a retry of entry 2 because the client got no response; it \
                 is applied only once"]
        );
    }
}
