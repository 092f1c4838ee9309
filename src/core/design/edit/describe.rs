//! Short descriptions of a design's parts, for the diagram and the panels.

use hb_diagram::{Component, Diagram, Kind};
pub use hb_service_sim::display_name;
use hb_service_sim::{Call, Condition, Distribution, Step};

use super::{
    Draft, EndpointId, Selection, Site,
    form::{Quantity, typical},
    graph,
};
use crate::text::count;

impl Selection {
    /// Returns the name of the component that the selection is, or is a part of.
    pub fn component(&self) -> Option<&str> {
        match self {
            Self::Component(name) | Self::Table(name, _) => Some(name),
            Self::Endpoint(id) => Some(&id.component),
            Self::Site(site) => Some(site.owner()),
            _ => None,
        }
    }

    /// Returns the selection that contains this one.
    pub fn parent(&self) -> Option<Self> {
        match self {
            Self::Overview => None,
            Self::Placement(..) => Some(Self::Catalog),
            Self::Site(Site::Job(name, index)) => Some(Self::Table(name.clone(), *index)),
            Self::Endpoint(_) | Self::Table(..) | Self::Site(_) => {
                Some(Self::Component(self.component()?.to_owned()))
            }
            _ => Some(Self::Overview),
        }
    }
}

impl Draft<'_> {
    /// Returns the design's diagram, with each component's main setting and its cost.
    pub fn diagram(self) -> Diagram {
        let bill = self.bill();
        let mut diagram = self.design().diagram();

        for component in &mut diagram.components {
            if component.kind == Kind::Service && self.is_external(&component.name) {
                component.kind = Kind::External;
                component.balanced = false;
            }

            let summary = self.summary(component);
            let line = bill.lines.iter().find(|line| line.component == component.name.as_str());
            component.price = line.map(|line| format!("{}/month", crate::dollars(line.cost)));
            component.note = summary;
        }
        diagram
    }

    /// Returns a component's status or main setting, for the first line of its note.
    fn summary(self, component: &Component) -> String {
        let design = self.design();
        let name = component.name.as_str();

        if design.clients.iter().any(|client| client.name == name) {
            String::new()
        } else if self.is_external(name) {
            "External".to_owned()
        } else if graph::callers(design, name).is_empty() {
            "Not connected".to_owned()
        } else if let Some(cache) = graph::cache(design, name) {
            format!("{} entries", cache.capacity.label())
        } else {
            component.note.clone()
        }
    }

    pub(super) fn endpoint_title(self, id: &EndpointId) -> String {
        address(&id.address(self.design()))
    }

    /// Describes a step in a few words, such as “Read from Seats via Cache.”
    pub(super) fn step_title(self, step: &Step) -> String {
        let store = |call: &Call| match graph::origins(self.design(), &call.to).skip(1).last() {
            Some(origin) => format!("{} via {}", address(origin), address(&call.to)),
            None => address(&call.to),
        };

        match step {
            Step::Compute(time) => format!("{} ({})", self.task_title(*time), typical(*time)),
            Step::Call(call) => format!("Call {}", address(&call.to)),
            Step::Parallel(calls) => format!("Make {} in parallel", count(calls.len(), "call")),
            Step::Read(call) => format!("Read from {}", store(call)),
            Step::Write(call) => format!("Write to {}", store(call)),
            Step::ConditionalWrite(call) => format!("Conditional write to {}", store(call)),
            Step::Increment(call) => format!("Increment a counter in {}", store(call)),
            Step::Publish(call) => format!("Publish to {}", address(&call.to)),
            Step::Undo(call) => format!("Undo the change in {}", store(call)),
            Step::Purge(call) => format!("Purge {}", address(&call.to)),
            Step::StopUnless(Condition::AtMost(0)) => {
                let key = self.challenge.map_or("key", |challenge| &challenge.key);
                format!("Stop if the {key} already has a stored value")
            }
            Step::StopUnless(Condition::AtMost(limit)) => {
                format!("Stop if the value is over {limit}")
            }
            Step::StopUnless(Condition::AtLeast(limit)) => {
                format!("Stop if the value is under {limit}")
            }
        }
    }

    /// Returns the name of the challenge's task that takes this long, or else a generic name.
    fn task_title(self, time: Distribution) -> String {
        let mut tasks = self.challenge.into_iter().flat_map(|challenge| &challenge.rules.tasks);
        let task = tasks.find(|(_, task_time)| **task_time == time);
        display_name(task.map_or("compute", |(name, _)| name))
    }

    /// Describes what happens at a site, or returns `None` if the design has no such site.
    pub(super) fn site_title(self, site: &Site) -> Option<String> {
        let verb = match site {
            Site::Step(id) => return Some(self.step_title(id.get(self.design())?)),
            Site::Branch(..) => "Call",
            Site::Origin(_) => "Forward to",
            Site::Consumer(..) => "Deliver to",
            Site::Job(..) => "Periodic job: send each row to",
        };
        let call = graph::call_at(self.design(), site)?.call;
        Some(format!("{verb} {}", address(&call.to)))
    }
}

/// Formats `api.buy` as “API (buy).”
pub(super) fn address(address: &str) -> String {
    match address.split_once('.') {
        Some((component, endpoint)) => format!("{} ({endpoint})", display_name(component)),
        None => display_name(address),
    }
}

/// Joins items with commas, and formats the result like a name.
pub(super) fn list(items: impl Iterator<Item = String>) -> String {
    display_name(&items.collect::<Vec<_>>().join(", "))
}

/// Explains a kind of step in one line.
pub(super) const fn step_help(step: &Step) -> &'static str {
    match step {
        Step::Compute(_) => "Keeps a worker busy.",
        Step::Call(_) => "Waits for the response.",
        Step::Parallel(_) => "Waits for all of the responses.",
        Step::Read(_) => "Gets the value of the request’s key.",
        Step::Write(_) => "Overwrites the key, even if it has changed since the read.",
        Step::ConditionalWrite(_) => "Fails if the key has changed since the read.",
        Step::Increment(_) => "Adds 1 in a single operation, and returns the result.",
        Step::Publish(_) => "Continues as soon as the message is stored.",
        Step::Undo(_) => {
            "Reverses this request’s work there: deletes its row or refunds its charge."
        }
        Step::Purge(_) => "Removes the key from every instance of the cache.",
        Step::StopUnless(_) => "Responds early, depending on the last value read or written.",
    }
}

/// Lists a call's main policies.
pub(super) fn policies(call: &Call) -> String {
    let numbers = [
        call.fan_out.map(|calls| format!("fan-out {calls}")),
        call.timeout.map(|time| format!("{time} timeout")),
        call.retry.map(|retry| count(retry.attempts as usize, "attempt")),
    ];
    list(numbers.into_iter().flatten().chain(call.safeguards().map(str::to_owned)))
}
