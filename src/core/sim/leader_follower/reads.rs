//! The read path: which server responds, what the page shows, and which guarantees that violates.

use serde::Serialize;

use super::plan::{INITIAL_LEADER, Node, ReadPolicy, ReadRequest};
use super::record::{Event, Stage, WriteSet};
use super::store::Store;
use crate::Micros;

/// The session guarantees from Terry et al. 1994, section 3. They are checked per user, across
/// devices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guarantee {
    /// A page includes the reader's own writes.
    ReadYourWrites,
    /// A page includes everything the reader has seen before.
    MonotonicReads,
    /// A page that includes a write also includes its author's earlier writes.
    MonotonicWrites,
    /// A page that includes a write also includes everything its author had seen.
    WritesFollowReads,
}

/// What the read policy did with a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Routing {
    /// It left the choice to the load balancer.
    Balanced,
    /// It found nothing in the session to wait for, or to send to the leader for.
    EmptySession,
    /// It chose the leader, because the session had just written.
    WithinWindow,
    /// It left the choice to the load balancer, because the session's write was too old.
    WindowExpired,
    /// It kept the session on this server.
    Pinned(Node),
    /// The load balancer had forgotten that the session was on this server.
    PinLost(Node),
    /// It required the follower to have applied the log up to this write.
    Token(usize),
}

/// The result of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Page {
    /// The read that this page answers.
    pub request: ReadRequest,
    /// The server that responded.
    pub from: Node,
    /// What the read policy did.
    pub routing: Routing,
    /// The time of the request.
    pub requested_at: Micros,
    /// The time of the response.
    pub responded_at: Micros,
    /// The writes on the page.
    pub shown: WriteSet,
    /// The writes that each guarantee requires on the page, indexed by [`Guarantee`].
    required: [WriteSet; 4],
}

impl Page {
    /// Returns the writes that `guarantee` requires but the page doesn't show.
    pub fn missing_for(&self, guarantee: Guarantee) -> WriteSet {
        self.required[guarantee as usize].difference(self.shown)
    }

    /// Returns the writes that any guarantee requires but the page doesn't show.
    pub fn missing(&self) -> WriteSet {
        let required = self.required.into_iter().fold(WriteSet::default(), WriteSet::union);
        required.difference(self.shown)
    }

    /// Returns how long the reader waited.
    pub fn waited(&self) -> Micros {
        super::rounded_interval(self.requested_at, self.responded_at)
    }
}

impl Store {
    /// Returns a user's writes to a topic.
    pub(super) fn written_by(&self, name: &str, topic: usize) -> WriteSet {
        WriteSet::matching(&self.log, &|write| {
            write.post.topic == topic && write.post.author.name == name
        })
    }

    /// Returns the writes a user has seen on a topic.
    pub(super) fn seen_by(&self, name: &str, topic: usize) -> WriteSet {
        let pages = self.pages.iter();
        let user_pages =
            pages.filter(|page| page.request.topic == topic && page.request.user.name == name);
        user_pages.fold(WriteSet::default(), |seen, page| seen.union(page.shown))
    }

    /// Routes a read according to the read policy, or blocks it.
    pub(super) fn start_read(&mut self, request: ReadRequest) -> Event {
        let now = self.queue.now();
        if let Some(write) = self.awaited_write(request) {
            self.blocked_read = Some((request, now));
            return Event::ReadBlocked(request, write);
        }

        let preferred = match self.routing(request) {
            Routing::WithinWindow => INITIAL_LEADER,
            Routing::Pinned(server) => server,
            _ => request.routed_to,
        };
        self.serve_read(request, self.new_leader().unwrap_or(preferred), now)
    }

    /// Returns the read that a follower is holding, if any.
    pub fn blocked_read(&self) -> Option<ReadRequest> {
        self.blocked_read.map(|(request, _)| request)
    }

    /// Returns what the read policy would do with a read now.
    pub fn routing(&self, request: ReadRequest) -> Routing {
        match self.plan.read_policy {
            ReadPolicy::None => Routing::Balanced,
            ReadPolicy::Leader(window) => {
                match self.last_write(request).and_then(|write| self.log[write].acked_at) {
                    Some(at) if self.queue.now().minus(at) < window => Routing::WithinWindow,
                    Some(_) => Routing::WindowExpired,
                    None => Routing::EmptySession,
                }
            }
            ReadPolicy::Sticky => {
                let server = |skip| self.session_pages(request, skip).next().map(|page| page.from);
                let pinned = server(self.sticky_from).map(Routing::Pinned);
                pinned.or_else(|| server(0).map(Routing::PinLost)).unwrap_or(Routing::Balanced)
            }
            ReadPolicy::Token => {
                let seen = self.session_pages(request, 0).flat_map(|page| page.shown.indices());
                let token = seen.chain(self.last_write(request)).max();
                token.map_or(Routing::EmptySession, Routing::Token)
            }
        }
    }

    /// Returns the write in the session's token if the chosen server has not yet applied everything
    /// up to it.
    pub(super) fn awaited_write(&self, request: ReadRequest) -> Option<usize> {
        let (Routing::Token(token), None) = (self.routing(request), self.outage) else {
            return None;
        };

        let visible = self.visible(request.routed_to);
        (0..=token).any(|write| !visible.contains(write)).then_some(token)
    }

    /// Serves a read from the server's current state.
    pub(super) fn serve_read(
        &mut self,
        request: ReadRequest,
        server: Node,
        requested_at: Micros,
    ) -> Event {
        let other_topics =
            WriteSet::matching(&self.log, &|write| write.post.topic != request.topic);
        let shown = self.visible(server).difference(other_topics);

        let page = Page {
            request,
            from: server,
            routing: self.routing(request),
            requested_at,
            responded_at: self.queue.now(),
            shown,
            required: self.required_writes(request, shown),
        };
        self.pages.push(page);
        self.schedule_next_step();
        Event::ReadServed(page)
    }

    /// Returns the writes that each [`Guarantee`] requires of a page that shows `shown`.
    fn required_writes(&self, request: ReadRequest, shown: WriteSet) -> [WriteSet; 4] {
        let read_your_writes = self.written_by(request.user.name, request.topic);
        let monotonic_reads = self.seen_by(request.user.name, request.topic);

        let mut monotonic_writes = WriteSet::default();
        let mut writes_follow_reads = WriteSet::default();
        for write in shown.indices().filter_map(|index| self.log.get(index)) {
            monotonic_writes = monotonic_writes.union(write.prior_writes);
            writes_follow_reads = writes_follow_reads.union(write.prior_reads);
        }

        [read_your_writes, monotonic_reads, monotonic_writes, writes_follow_reads]
    }

    /// Returns the writes visible on a server. A promoted follower applies everything it has before
    /// serving reads.
    fn visible(&self, node: Node) -> WriteSet {
        if node == self.new_leader().unwrap_or(INITIAL_LEADER) {
            return self.surviving_writes(node);
        }
        WriteSet::matching(&self.log, &|write| write.reached_at(node, Stage::Applied).is_some())
    }

    /// Returns the reading session's most recent write.
    fn last_write(&self, request: ReadRequest) -> Option<usize> {
        let mut log = self.log.iter();
        log.rposition(|write| {
            write.post.author == request.user && write.post.topic == request.topic
        })
    }

    /// Returns the pages served to this session, ignoring the run's first `skip` pages.
    fn session_pages(&self, request: ReadRequest, skip: usize) -> impl Iterator<Item = &Page> {
        let pages = self.pages.iter().skip(skip);
        pages.filter(move |page| {
            page.request.user == request.user && page.request.topic == request.topic
        })
    }
}
