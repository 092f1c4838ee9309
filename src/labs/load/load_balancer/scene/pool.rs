//! What is true of one pool at one time.

use hb_service_sim::{Change, Node, Scope, Stats};
use hb_service_views::scene::{Instance, Snapshot};
use hb_service_views::{Recording, ServiceWorld};
use hb_sim::{Micros, cast};

use crate::load_balancer::LoadBalancer;
use crate::load_balancer::params::{self, Condition, Policy};
use crate::load_balancer::world::{MAX_ERRORS, QUEUE, SERVER, WARMUP, results};

/// A larger pool shows only its last servers, which include the faulty one.
const MAX_SERVERS: usize = 10;
/// A pool with more servers than this has no room for a line of large dots at each.
const MAX_ROOMY_SERVERS: usize = 5;
/// The period over which a server's share of the requests is measured.
const RECENT: Micros = Micros::from_millis(500);
/// An old report has drawn a herd if this many requests wait for one server.
const HERD: usize = 20;
/// A queue this long is backed up in a small pool.
const SMALL_POOL_BACKLOG: usize = 2;
/// A queue this long is backed up in a large pool, which runs at a higher utilization.
const LARGE_POOL_BACKLOG: usize = 15;
/// A server is a favorite if it has recently had more than this multiple of its fair share.
const FAVORITE_RATIO: f64 = 2.5;
/// A pool is clearly worse than the other if its latency or its failures are this much higher.
const CLEAR_RATIO: f64 = 1.25;

/// Why a server is not like the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Trouble {
    /// It's cold, and hasn't joined the pool yet.
    Starting,
    /// It has joined, and isn't at full speed yet.
    Warming,
    /// The load balancer has stopped sending it requests.
    Ejected,
    /// It has a fault, which this word describes.
    Fault(&'static str),
}

/// One of a pool's servers.
pub(super) struct Server {
    pub instance: Instance,
    pub trouble: Option<Trouble>,
    /// The number of requests that it has been sent.
    pub received: u64,
    /// Its share of the pool's recent requests, from 0 to 1.
    pub recent_share: f64,
    /// The longest that its queue has been.
    pub longest_queue: usize,
    /// Whether any of its recent requests failed.
    pub is_failing: bool,
}

/// A load balancer and its servers.
pub(super) struct Pool<'a> {
    pub policy: Policy,
    pub snapshot: Snapshot<'a>,
    /// The servers that are drawn.
    pub servers: Vec<Server>,
    /// The number of servers, including any that aren't drawn.
    pub size: usize,
    /// The load balancer, if the requests wait there.
    pub shared_queue: Option<Instance>,
    /// The age of the load report that the policy goes by, unless it has live counts or needs none.
    pub report_age: Option<Micros>,
    /// Whether it compares more than two servers by an old report, so that many requests pick the
    /// same one.
    pub can_herd: bool,
    /// What the clients have seen so far.
    pub results: Stats,
}

impl<'a> Pool<'a> {
    /// Reads both pools, or only one if they have the same policy and so are identical.
    pub fn read_all(world: &'a ServiceWorld<LoadBalancer>, at: Micros) -> Vec<Self> {
        let lab = &world.params;
        let mut policies = lab.policies().to_vec();
        policies.dedup();
        let pools = policies.into_iter().zip(world.recordings().iter());
        pools.map(|(policy, recording)| Self::read(lab, policy, recording, at)).collect()
    }

    fn read(lab: &LoadBalancer, policy: Policy, recording: &'a Recording, at: Micros) -> Self {
        // This many requests are on their way at any time. A small pool has one on each leg.
        let size = lab.config.get(params::SERVERS);
        let traveling = if size > MAX_ROOMY_SERVERS { size.min(MAX_SERVERS) as u64 } else { 2 };
        let lead = Micros(traveling * 1_000_000 / u64::from(lab.config.get(params::RATE).max(1)));
        let snapshot = Snapshot::new(recording, at, lead);

        let node = |name, instance| {
            Some(Node { component: recording.report.topology.component(name)?, instance })
        };

        let shown =
            (size.saturating_sub(MAX_SERVERS)..size).filter_map(|index| node(SERVER, index));
        let servers = shown.map(|node| Server::read(lab, &snapshot, node)).collect();
        let shared_queue = node(QUEUE, 0).map(|node| snapshot.instance(node));

        // A report that is due right now hasn't routed any request yet.
        let uses_load = matches!(policy, Policy::LeastConnections | Policy::PowerOfChoices);
        let since_report = at.0.saturating_sub(1).checked_rem(lab.config.get(params::REPORTS).0);
        let report_age = since_report.filter(|_| uses_load).map(|age| Micros(age + 1));

        let samples_few = policy == Policy::PowerOfChoices && lab.config.get(params::CHOICES) <= 2;
        let can_herd = report_age.is_some() && !samples_few;

        let results = results(recording, at);
        Self { policy, snapshot, servers, size, shared_queue, report_age, can_herd, results }
    }

    /// Returns the name of its policy.
    pub fn name(&self) -> &str {
        &self.snapshot.recording.setup.label
    }

    /// Returns whether its queues are drawn as crowds of small dots.
    pub const fn is_crowded(&self) -> bool {
        self.size > MAX_ROOMY_SERVERS
    }

    /// Returns whether a queue is too long to be chance.
    pub const fn is_backed_up(&self, instance: &Instance) -> bool {
        instance.queued >= if self.is_crowded() { LARGE_POOL_BACKLOG } else { SMALL_POOL_BACKLOG }
    }

    /// Returns the length of the longest queue at any of its servers.
    pub fn longest_queue(&self) -> usize {
        self.servers.iter().map(|server| server.instance.queued).max().unwrap_or(0)
    }

    /// Returns whether an old report has sent a crowd of requests to one server at any time.
    pub fn has_herded(&self) -> bool {
        self.can_herd && self.servers.iter().any(|server| server.longest_queue >= HERD)
    }

    /// Returns whether it has a herd that dwarfs `other`'s queues, but doesn't yet show in the
    /// average, which counts only finished requests.
    pub fn hides_herd(&self, other: &Self) -> bool {
        self.can_herd
            && self.longest_queue() >= HERD
            && self.longest_queue() > 2 * other.longest_queue()
            && !self.is_worse_than(other)
    }

    /// Returns whether a server has lately had far more than its fair share of the requests.
    pub fn is_favorite(&self, server: &Server) -> bool {
        server.recent_share > FAVORITE_RATIO / self.size.min(MAX_SERVERS) as f64
    }

    /// Returns whether a server has had over 1.5 times its fair share of all the requests.
    pub fn is_overused(&self, server: &Server) -> bool {
        2 * server.received * self.size as u64 > 3 * self.results.started
    }

    /// Returns the server that the next request to arrive is headed for. If none is on its way,
    /// returns the one that got the last, unless the traffic has stopped.
    pub fn latest_pick(&self) -> Option<Node> {
        let Snapshot { recording, at, .. } = self.snapshot;
        let attempts = self.servers.iter().flat_map(|server| &server.instance.attempts);
        let spans = attempts.map(|attempt| &attempt.span);
        let next = spans.clone().filter(|span| span.start > at).min_by_key(|span| span.start);

        let mut traffic = recording.setup.workload.traffic.iter();
        let has_traffic = traffic.any(|source| source.stop.is_none_or(|stop| stop >= at));
        let last = spans.max_by_key(|span| span.start).filter(|_| has_traffic);
        next.or(last)?.node
    }

    /// Returns whether the run is over and every request has been answered.
    pub fn has_drained(&self) -> bool {
        self.snapshot.at >= self.snapshot.recording.setup.workload.duration
            && self.servers.iter().all(|server| server.instance.busy == 0)
    }

    /// Returns the share of its requests that failed, if any did.
    pub fn error_rate(&self) -> Option<f64> {
        self.results.error_rate().filter(|&rate| rate > 0.0)
    }

    /// Returns whether least connections is avoiding a troubled server because it's still busy.
    pub fn is_skipping(&self, server: &Server) -> bool {
        let instance = &server.instance;
        let sees_load = self.policy == Policy::LeastConnections && self.report_age.is_none();
        let has_one_request = instance.busy == 1 && instance.queued == 0;
        sees_load
            && server.trouble.is_some()
            && has_one_request
            && self.latest_pick().is_some_and(|node| node != instance.node)
    }

    /// Returns whether it has many failures or is worse than the other pool. A lone pool is judged
    /// by its queues.
    pub fn is_doing_badly(&self, pools: &[Self]) -> bool {
        let has_backlog = self.servers.iter().any(|server| self.is_backed_up(&server.instance));
        self.results.failed() > MAX_ERRORS.into()
            || pools.iter().any(|other| self.is_worse_than(other))
            || (pools.len() == 1 && has_backlog)
    }

    /// Returns whether it has clearly more failures than `other` or, without any, more latency.
    pub fn is_worse_than(&self, other: &Self) -> bool {
        let exceeds = |ours: u64, theirs: u64| ours as f64 > CLEAR_RATIO * theirs as f64;
        if self.results.failed() + other.results.failed() > 0 {
            return exceeds(self.results.failed(), other.results.failed());
        }
        let means = self.results.latency.mean().zip(other.results.latency.mean());
        means.is_some_and(|(ours, theirs)| exceeds(ours.0, theirs.0))
    }
}

impl Server {
    fn read(lab: &LoadBalancer, snapshot: &Snapshot<'_>, node: Node) -> Self {
        let Snapshot { recording, at, .. } = *snapshot;
        let report = &recording.report;
        let completed = recording.completed(at);
        let older = recording.completed(at.minus(RECENT));
        let past = |scope| report.series(scope).take(completed);

        let own = past(Scope::Instance(node.component, node.instance));
        let recent = own.clone().skip(older);
        let recent_total: u64 = past(Scope::Overall).skip(older).map(|stats| stats.started).sum();
        let recent_own: u64 = recent.clone().map(|stats| stats.started).sum();

        let instance = snapshot.instance(node);
        Self {
            trouble: trouble(lab, snapshot, &instance),
            instance,
            received: own.clone().map(|stats| stats.started).sum(),
            recent_share: recent_own as f64 / recent_total.max(1) as f64,
            longest_queue: cast(own.map(|stats| stats.queued.last).max().unwrap_or(0)),
            is_failing: recent.clone().any(|stats| stats.failed() > 0),
        }
    }
}

/// Returns why a server is not like the others, if it isn't.
fn trouble(lab: &LoadBalancer, snapshot: &Snapshot<'_>, instance: &Instance) -> Option<Trouble> {
    let Snapshot { recording, at, .. } = *snapshot;
    let is_cold = lab.config.get(params::CONDITION) == Condition::Cold
        && instance.node.instance == lab.last_server();
    if is_cold && at < lab.cold_start() {
        return Some(Trouble::Starting);
    }

    let mut events = recording.report.events.iter().filter(|event| event.node == instance.node);
    let is_ejected = events.any(|event| match event.change {
        Change::Ejected(length) => (event.at..event.at.plus(length)).contains(&at),
        _ => false,
    });
    if is_ejected {
        return Some(Trouble::Ejected);
    }

    let is_warming = is_cold && at < lab.cold_start().plus(WARMUP);
    instance.condition().map(Trouble::Fault).or(is_warming.then_some(Trouble::Warming))
}
