//! The lab's scene: checkout coordinates one order across a row of databases.

mod layout;
mod links;
mod moment;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::Kind;
use hb_diagram::scene::{
    Actor, Align, Canvas, Group, Icon, Label, Log, Pill, Rect, Scene, Sign, Stat, Symbol, Target,
    Tone,
};
use hb_sim::protocol::{Cluster, NodeId, Status};
use hb_sim::{History, Micros};

use self::layout::Layout;
use self::moment::{Database, Moment, Stage};
use super::node::TxnState;
use super::report::{self, GlobalOutcome};
use super::{COORDINATOR, Outcome, TwoPhaseCommit, locks};

/// The color of the coordinator and its requests.
const COORDINATION: Tone = Tone::Blue;
/// The color of a yes vote, and of the lock that comes with it.
const LOCKED: Tone = Tone::Gold;
const COMMIT: Tone = Tone::Green;
/// The color of an abort. It isn't red, because aborting everywhere is a correct outcome.
const ABORT: Tone = Tone::Purple;

/// Draws the order as of `at`.
pub fn draw(history: &History<Cluster<TwoPhaseCommit>>, at: Micros, canvas: Canvas) -> Scene {
    let moment = Moment::new(history, at);
    let mut painter = Painter {
        scene: Scene::new(canvas, wording::description(&moment)),
        layout: Layout { canvas, databases: moment.databases.len() },
        moment: &moment,
    };

    painter.coordinator();
    for database in &moment.databases {
        painter.database(database);
    }
    painter.callout();

    for database in &moment.databases {
        painter.exchange(database);
        painter.informant(database);
    }
    for (left, right) in moment.databases.iter().zip(moment.databases.iter().skip(1)) {
        painter.inquiry(left, right);
    }
    painter.partition();
    painter.scene
}

/// Counts the databases that have committed and the locked rows, and times the longest lock, as of `at`.
pub fn stats(history: &History<Cluster<TwoPhaseCommit>>, at: Micros) -> Vec<Stat> {
    let at = at.min(history.end());
    let world = history.world_at(at);

    let databases = world.protocol().params().databases;
    let participants = world.states().filter(|node| node.id != COORDINATOR);
    let committed = participants.filter(|node| node.state == TxnState::Committed).count();
    let is_split = report::outcome(&world) == GlobalOutcome::Split;
    let committed_tone = if is_split { Tone::Red } else { Tone::Ink };

    let locked = world.states().filter(|node| node.locked).count();
    let longest = report::longest_lock_ms(&locks::timelines(history), at);

    vec![
        Stat::new("Committed", format!("{committed} of {databases}"), committed_tone),
        Stat::new("Locked rows", locked.to_string(), if locked > 0 { LOCKED } else { Tone::Ink }),
        Stat::new("Longest lock", format!("{longest} ms"), Tone::Ink),
    ]
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    layout: Layout,
    moment: &'a Moment,
}

impl Painter<'_> {
    /// Draws checkout, with its name on the left and its log on the right.
    fn coordinator(&mut self) {
        let layout = self.layout;
        let bounds = layout.coordinator();
        let fault = self.moment.world.status(COORDINATOR).fault();
        self.scene.add("checkout", Actor::new(Icon::Server, bounds, COORDINATION).fault(fault));
        self.target(COORDINATOR, bounds.expanded(4.0));

        let name = wording::name(self.moment, COORDINATOR);
        let name = Label::new(name, layout.coordinator_line(0.0), Tone::Ink);
        let role = Label::note("the coordinator", layout.coordinator_line(1.0));
        self.scene.add("checkout/name", name.align(Align::End));
        self.scene.add("checkout/role", role.align(Align::End));
        if let Some((text, tone)) = wording::coordinator_status(self.moment) {
            let status = Label::new(text, layout.coordinator_line(2.0), tone);
            self.scene.add("checkout/status", status.align(Align::End));
        }

        let records = vec![wording::log_record(self.moment)];
        self.scene
            .add("log", Log { bounds: layout.log(), title: "Decision log".to_owned(), records });
    }

    fn database(&mut self, database: &Database) {
        let key = |part| format!("{}/{part}", self.moment.params().name(database.id));
        let bounds = self.layout.cylinder(database.id);
        let column = self.layout.column(database.id);
        let ([status, short_status], status_tone) = wording::status(self.moment, database);
        let tone = if database.is_locked { LOCKED } else { status_tone };

        let actor = Actor::new(Icon::Component(Kind::Database), bounds, tone);
        self.scene.add(key("actor"), actor.fault(database.status.fault()));
        self.scene.add(key("name"), Label::name(wording::name(self.moment, database.id), bounds));

        if let Some(sign) = sign(database) {
            let center = bounds.center().offset(0.0, 0.14 * bounds.height());
            self.scene.add(key("sign"), Symbol { sign, center, size: 0.4 * bounds.height(), tone });
        }

        let pill = Pill::status(status, bounds, status_tone);
        if pill.bounds().width() > column.width() {
            let label = Label::new(short_status, pill.bounds().center(), status_tone);
            self.scene.add(key("status"), label.size(12.0));
        } else {
            let is_wrong = status_tone == Tone::Red;
            self.scene.add(key("status"), if is_wrong { pill.filled() } else { pill });
        }

        if let (Canvas::Wide, Some(effect)) = (self.layout.canvas, wording::effect(database)) {
            self.scene.add(key("effect"), Label::note(effect, self.layout.effect(database.id)));
        }
        self.target(database.id, column);
    }

    fn target(&mut self, node: NodeId, bounds: Rect) {
        let name = self.moment.params().name(node);
        let action = format!("Select {name}");
        self.scene.add(format!("{name}/target"), Target { node, action, bounds });
    }

    /// Adds the callout. If every database is blocked, it points at a box around all of them.
    fn callout(&mut self) {
        let layout = self.layout;
        let callout = layout.callout(&wording::callout(self.moment));

        let is_stuck =
            |database: &Database| database.stage == Stage::Blocked && database.status == Status::Up;
        if self.moment.is_coordinator_down() && self.moment.databases.iter().all(is_stuck) {
            self.scene.add("blocked", Group { bounds: layout.row(), tone: LOCKED });
            self.scene.add("callout", callout.pointing_at(layout.row().bottom_center()));
        } else {
            self.scene.add("callout", callout);
        }
    }
}

/// Returns the sign inside a database.
const fn sign(database: &Database) -> Option<Sign> {
    match database.stage {
        _ if database.is_locked => Some(Sign::Lock),
        Stage::Finished(Outcome::Commit) => Some(Sign::Check),
        Stage::Finished(Outcome::Abort) => Some(Sign::Cross),
        _ => None,
    }
}
