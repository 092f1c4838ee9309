//! What is true of one page's posts and readers at one time.

use hb_sim::leader_follower::{
    Failure, LeaderFollower, LeaderFollowerLab, Node, Page, ReadRequest, Scheduled, Stage, Step,
    Store, User, Write,
};
use hb_sim::{History, Micros, World};

/// The server that leads until a failure.
pub const FIRST_LEADER: Node = 0;
/// The servers that copy its log.
pub const FOLLOWERS: [Node; 2] = [1, 2];

/// The store at one time, as it concerns one topic.
#[derive(Debug)]
pub struct Moment {
    pub store: Store,
    pub at: Micros,
    /// Whether the run has ended, and this is an earlier moment that explains its result.
    pub is_recap: bool,
    pub topic: usize,
    /// The events that are on their way, and when each is due.
    pending: Vec<(Micros, Scheduled)>,
    /// The read that a follower is holding.
    pub blocked_read: Option<ReadRequest>,
    /// The follower that the run is about, if the other plays no part in it.
    pub only_follower: Option<Node>,
}

/// What a server has of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Holding {
    /// Reads at this server show it.
    Visible,
    /// It waits behind other entries, in a run that leaves out the network.
    Backlogged,
    /// It has arrived, but reads don't show it yet.
    NotApplied,
    /// It hasn't arrived.
    NotReceived,
    /// It was only in memory when the server lost power.
    Erased,
    /// It was acknowledged, and this server became the leader without it.
    Lost,
}

impl Moment {
    /// Reads the run at `at`.
    pub fn new<S: LeaderFollowerLab>(
        history: &History<LeaderFollower<S>>,
        at: Micros,
        topic: usize,
    ) -> Self {
        let world = history.world_at(at);
        let pending = world.queue().iter().map(|(due, event)| (due, *event)).collect();
        let blocked_read = world.store.blocked_read();

        let only_follower = only_follower(&history.last().store, topic);
        Self {
            store: world.store,
            at,
            is_recap: false,
            topic,
            pending,
            blocked_read,
            only_follower,
        }
    }

    /// Reads the moment to draw at `at`. A finished run looks back to when its page loaded, because
    /// the followers have since caught up, and no longer explain that page.
    pub fn to_draw<S: LeaderFollowerLab>(
        history: &History<LeaderFollower<S>>,
        at: Micros,
        topic: usize,
        loaded_at: Option<Micros>,
    ) -> Self {
        let end = history.end();
        match loaded_at {
            Some(loaded_at) if loaded_at < end && end <= at => {
                Self { is_recap: true, ..Self::new(history, loaded_at, topic) }
            }
            _ => Self::new(history, at, topic),
        }
    }

    /// Returns whether a server plays a part in the run, and so is drawn.
    pub fn involves(&self, node: Node) -> bool {
        node == FIRST_LEADER || self.only_follower.is_none_or(|follower| follower == node)
    }

    /// Returns when a write's copy will arrive at a follower, if it's on its way.
    pub fn arrival(&self, write: usize, follower: Node) -> Option<Micros> {
        let awaited = (write, follower, self.arrival_stage());
        self.pending.iter().find_map(|&(due, event)| match event {
            Scheduled::Reach(index, node, stage) => {
                ((index, node, stage) == awaited).then_some(due)
            }
            _ => None,
        })
    }

    /// Returns when a follower's confirmation of a write will arrive, if it's on its way.
    pub fn confirmation(&self, write: usize, follower: Node) -> Option<Micros> {
        self.pending.iter().find_map(|&(due, event)| match event {
            Scheduled::Ack(index, node) => (index == write && node == follower).then_some(due),
            _ => None,
        })
    }

    /// Returns the stage that ends a copy's trip. Without a network delay, its trip is the wait to
    /// be applied.
    fn arrival_stage(&self) -> Stage {
        if self.has_network() { Stage::Memory } else { Stage::Applied }
    }

    /// Returns whether the run models the links between the servers.
    pub fn has_network(&self) -> bool {
        self.store.plan.followers.iter().any(|delays| delays.ship > Micros::ZERO)
    }

    /// Iterates over the topic's writes and their log indices, oldest first.
    pub fn writes(&self) -> impl Iterator<Item = (usize, &Write)> {
        self.store.log.iter().enumerate().filter(|(_, write)| write.post.topic == self.topic)
    }

    /// Returns the topic's newest write.
    pub fn last_write(&self) -> Option<&Write> {
        self.writes().last().map(|(_, write)| write)
    }

    /// Iterates over the topic's pages from the servers that are drawn, oldest first.
    pub fn pages(&self) -> impl Iterator<Item = &Page> {
        let pages = self.store.pages.iter();
        pages.filter(|page| page.request.topic == self.topic && self.involves(page.from))
    }

    /// Returns who wrote last, or else who is about to.
    pub fn author(&self) -> Option<User> {
        let next_author = || self.store.plan.post(0).map(|(post, _)| post.author);
        self.last_write().map(|write| write.post.author).or_else(next_author)
    }

    /// Returns who is reading or read last, or else who is about to.
    pub fn reader(&self) -> Option<User> {
        self.request().map(|request| request.user)
    }

    /// Returns the current or latest read, or else the first one to come.
    pub fn request(&self) -> Option<ReadRequest> {
        let planned = self.store.plan.script.iter().find_map(|(_, step)| match step {
            Step::Read(request)
                if request.topic == self.topic && self.involves(request.routed_to) =>
            {
                Some(*request)
            }
            _ => None,
        });
        let latest = self.pages().last().map(|page| page.request);
        self.blocked_read.or(latest).or(planned)
    }

    /// Returns whether the latest post comes from the reader's phone.
    pub fn is_reader_the_author(&self) -> bool {
        self.reader() == self.author()
    }

    /// Returns the page on the reader's screen, which is blank while a read is blocked.
    pub fn page(&self) -> Option<&Page> {
        self.pages().last().filter(|_| self.blocked_read.is_none())
    }

    /// Returns the first page that the reader loaded, unless it's the one on their screen.
    pub fn earlier_page(&self) -> Option<&Page> {
        let mut own = self.pages().filter(|page| Some(page.request.user) == self.reader());
        own.next().filter(|first| Some(*first) != self.page())
    }

    /// Returns what `node` has of the write at `index` in the log.
    pub fn holding(&self, node: Node, index: usize) -> Holding {
        let is_new_leader = self.store.new_leader() == Some(node);
        if is_new_leader && self.store.lost().contains(index) {
            return Holding::Lost;
        }

        let write = self.store.log.get(index);
        let stage = write.and_then(|write| write.stage(node, self.at));
        let has_survived =
            self.store.outage.is_none() || self.store.surviving_writes(node).contains(index);
        let has_lost_power =
            self.store.outage.is_some_and(|outage| outage.failure == Failure::PowerOutage);
        let was_resent = write.is_some_and(|write| self.store.was_resent(write, node));

        match stage {
            None => Holding::NotReceived,
            Some(_) if !has_survived => Holding::Erased,
            Some(Stage::Applied) => Holding::Visible,
            Some(_) if was_resent => Holding::NotApplied,
            // A server applies everything that it has when it takes over or starts up.
            Some(_) if node == FIRST_LEADER || is_new_leader || has_lost_power => Holding::Visible,
            Some(_) if self.arrival_stage() == Stage::Applied => Holding::Backlogged,
            Some(_) => Holding::NotApplied,
        }
    }
}

/// Returns the follower that serves all the pages of a topic's last reader and sends all the
/// confirmations, if one does and nothing fails.
fn only_follower(store: &Store, topic: usize) -> Option<Node> {
    let pages = store.pages.iter().filter(|page| page.request.topic == topic);
    let reader = pages.clone().next_back()?.request.user;
    let pages = pages.filter(|page| page.request.user == reader);
    let mut servers =
        pages.map(|page| page.from).chain(store.log.iter().filter_map(|write| write.acked_by));

    let first = servers.next().filter(|first| *first != FIRST_LEADER)?;
    let is_healthy = store.outage.is_none() && !store.is_partitioned;
    (is_healthy && servers.all(|server| server == first)).then_some(first)
}

/// Counts the followers that had applied `write` when `page` was served.
pub fn followers_with(write: &Write, page: &Page) -> usize {
    let has_applied = |node: &Node| write.stage(*node, page.responded_at) == Some(Stage::Applied);
    FOLLOWERS.into_iter().filter(has_applied).count()
}
