//! Iterators over the parts of a design.

use hb_service_sim::{Call, Design, Endpoint, Step};

use crate::{Tier, text};

/// Any component but a client.
pub(crate) struct Component<'a> {
    pub name: &'a str,
    pub tier: Tier,
    /// The number of shards, which is 1 for anything but a database.
    shards: usize,
    /// The number of instances in each shard.
    pub shard_size: usize,
    /// The calls that it makes.
    pub calls: Vec<&'a Call>,
}

impl Component<'_> {
    /// Returns whether it calls this component directly.
    pub fn uses(&self, callee: &str) -> bool {
        self.calls.iter().any(|call| component_of(&call.to) == callee)
    }

    /// Returns the number of instances in all shards.
    pub fn instances(&self) -> usize {
        self.shards.saturating_mul(self.shard_size)
    }

    /// Names it in a sentence, as in “the seats database.”
    pub fn phrase(&self) -> String {
        text::component(self.name, self.tier.label())
    }
}

/// Returns the services, caches, databases, and brokers, in that order.
pub(crate) fn components(design: &Design) -> impl Iterator<Item = Component<'_>> + Clone {
    let services = design.services.iter().map(|service| {
        let steps = programs(&service.steps, &service.endpoints).flatten();
        Component {
            name: &service.name,
            tier: Tier::Service,
            shards: 1,
            shard_size: service.instances,
            calls: steps.flat_map(Step::calls).collect(),
        }
    });

    let caches = design.caches.iter().map(|cache| Component {
        name: &cache.name,
        tier: Tier::Cache,
        shards: 1,
        shard_size: cache.instances,
        calls: vec![&cache.origin],
    });

    let databases = design.databases.iter().map(|database| {
        let jobs = database.tables.iter().filter_map(|table| table.job.as_ref());
        Component {
            name: &database.name,
            tier: Tier::Database,
            shards: database.shards,
            shard_size: database.replicas.saturating_add(1),
            calls: jobs.map(|job| &job.run).collect(),
        }
    });

    let brokers = design.brokers.iter().map(|broker| Component {
        name: &broker.name,
        tier: Tier::Broker,
        shards: 1,
        shard_size: 1,
        calls: broker.groups.iter().map(|group| &group.consumer).collect(),
    });

    services.chain(caches).chain(databases).chain(brokers)
}

/// Returns the kind of the component with this name, or `None` for a client or an unknown name.
pub(crate) fn tier(design: &Design, name: &str) -> Option<Tier> {
    Some(components(design).find(|component| component.name == name)?.tier)
}

/// Returns the steps of each endpoint of a client or service, or its own `steps` if it has none.
pub(crate) fn programs<'a>(
    steps: &'a [Step],
    endpoints: &'a [Endpoint],
) -> impl Iterator<Item = &'a [Step]> {
    let only = endpoints.is_empty().then_some(steps);
    endpoints.iter().map(|endpoint| endpoint.steps.as_slice()).chain(only)
}

/// Like [`programs`], for changing the steps.
pub(crate) fn programs_mut<'a>(
    steps: &'a mut Vec<Step>,
    endpoints: &'a mut [Endpoint],
) -> impl Iterator<Item = &'a mut Vec<Step>> {
    let only = endpoints.is_empty().then_some(steps);
    endpoints.iter_mut().map(|endpoint| &mut endpoint.steps).chain(only)
}

/// Returns the calls that a step makes.
pub(crate) fn calls_mut(step: &mut Step) -> &mut [Call] {
    match step {
        Step::Compute(_) | Step::StopUnless(_) => &mut [],
        Step::Parallel(calls) => calls,
        Step::Call(call)
        | Step::Read(call)
        | Step::Write(call)
        | Step::ConditionalWrite(call)
        | Step::Increment(call)
        | Step::Undo(call)
        | Step::Purge(call)
        | Step::Publish(call) => std::slice::from_mut(call),
    }
}

/// Returns every call in a design, and whether a client makes it.
pub(crate) fn all_calls_mut(design: &mut Design) -> impl Iterator<Item = (&mut Call, bool)> {
    let client_calls = design
        .clients
        .iter_mut()
        .flat_map(|client| programs_mut(&mut client.steps, &mut client.endpoints))
        .flatten()
        .flat_map(calls_mut);
    let service_calls = design
        .services
        .iter_mut()
        .flat_map(|service| programs_mut(&mut service.steps, &mut service.endpoints))
        .flatten()
        .flat_map(calls_mut);

    let origins = design.caches.iter_mut().map(|cache| &mut cache.origin);
    let tables = design.databases.iter_mut().flat_map(|database| &mut database.tables);
    let jobs = tables.filter_map(|table| Some(&mut table.job.as_mut()?.run));
    let groups = design.brokers.iter_mut().flat_map(|broker| &mut broker.groups);
    let consumers = groups.map(|group| &mut group.consumer);

    let internal_calls = service_calls.chain(origins).chain(jobs).chain(consumers);
    client_calls.map(|call| (call, true)).chain(internal_calls.map(|call| (call, false)))
}

/// Returns the steps of every endpoint of every client and service.
pub(crate) fn programs_of_design_mut(design: &mut Design) -> impl Iterator<Item = &mut Vec<Step>> {
    let clients =
        design.clients.iter_mut().map(|client| (&mut client.steps, &mut client.endpoints));
    let services =
        design.services.iter_mut().map(|service| (&mut service.steps, &mut service.endpoints));
    clients.chain(services).flat_map(|(steps, endpoints)| programs_mut(steps, endpoints))
}

/// Returns every step of every client and service.
pub(crate) fn all_steps(design: &Design) -> impl Iterator<Item = &Step> {
    let clients = design.clients.iter().map(|client| (&client.steps, &client.endpoints));
    let services = design.services.iter().map(|service| (&service.steps, &service.endpoints));
    clients.chain(services).flat_map(|(steps, endpoints)| programs(steps, endpoints)).flatten()
}

/// Returns the step that makes the call with this index in [`all_calls_mut`], if a step makes it.
pub(crate) fn step_of_call(design: &Design, index: usize) -> Option<&Step> {
    all_steps(design).flat_map(|step| step.calls().iter().map(move |_| step)).nth(index)
}

/// Like [`step_of_call`], but returns the list that holds the step, and its position there.
pub(crate) fn locate_call(design: &mut Design, index: usize) -> Option<(&mut Vec<Step>, usize)> {
    let mut calls_so_far = 0;
    for steps in programs_of_design_mut(design) {
        for position in 0..steps.len() {
            calls_so_far += steps[position].calls().len();
            if calls_so_far > index {
                return Some((steps, position));
            }
        }
    }
    None
}

/// Returns the first part of `component.endpoint` or `component.field`.
pub(crate) fn component_of(path: &str) -> &str {
    path.split_once('.').map_or(path, |(component, _)| component)
}
