//! What a design costs. Prices are illustrative, in dollars per month.

use hb_service_sim::{BrokerKind, Design};
use serde::{Deserialize, Serialize};

use crate::{DesignChallenge, text::count};

/// How many cache entries [`Prices::cache_memory`] pays for.
const ENTRIES_PER_MEMORY_UNIT: u64 = 1_000;

/// A price list, in dollars per month.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Prices {
    /// One instance of a service.
    pub service: u32,
    /// One instance of a cache, without its memory.
    pub cache: u32,
    /// Room for 1,000 entries on one cache instance.
    pub cache_memory: u32,
    /// One primary or replica, or one object store.
    pub database: u32,
    /// One broker.
    pub broker: u32,
    /// One partition of a log.
    pub partition: u32,
}

impl Default for Prices {
    fn default() -> Self {
        Self { service: 100, cache: 100, cache_memory: 5, database: 400, broker: 200, partition: 2 }
    }
}

/// The monthly cost of a design.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bill {
    /// One line for each component that costs money.
    pub lines: Vec<BillLine>,
}

/// The monthly cost of a component.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BillLine {
    /// The component's name.
    pub component: String,
    /// What is being paid for, such as “3 instances.”
    pub quantity: String,
    /// Dollars per month.
    pub cost: u64,
}

impl Bill {
    /// Returns the total in dollars per month.
    pub fn total(&self) -> u64 {
        self.lines.iter().map(|line| line.cost).fold(0, u64::saturating_add)
    }
}

impl Prices {
    /// Returns each item's label and price.
    pub fn list(&self) -> [(&'static str, u64); 6] {
        [
            ("Service instance", self.service),
            ("Cache instance", self.cache),
            ("Cache memory, per 1,000 entries", self.cache_memory),
            ("Database primary or replica", self.database),
            ("Message broker", self.broker),
            ("Log partition", self.partition),
        ]
        .map(|(label, price)| (label, price.into()))
    }

    /// Prices every component, whether or not it gets any traffic.
    pub fn bill(&self, design: &Design) -> Bill {
        let times = |amount: usize, price: u32| (amount as u64).saturating_mul(price.into());
        // Each instance costs `price`, plus `extra` for its memory or its partitions.
        let line = |name: &str, instances: usize, price: u32, extra: u64| BillLine {
            component: name.to_owned(),
            quantity: count(instances, "instance"),
            cost: extra.saturating_add(price.into()).saturating_mul(instances as u64),
        };

        let services = design
            .services
            .iter()
            .map(|service| line(&service.name, service.instances, self.service, 0));
        let caches = design.caches.iter().map(|cache| {
            let memory = times(cache.capacity, self.cache_memory).div_ceil(ENTRIES_PER_MEMORY_UNIT);
            line(&cache.name, cache.instances, self.cache, memory)
        });
        let databases = design.databases.iter().map(|database| {
            let instances = database.replicas.saturating_add(1).saturating_mul(database.shards);
            line(&database.name, instances, self.database, 0)
        });
        let brokers = design.brokers.iter().map(|broker| {
            let partitions = match broker.kind {
                BrokerKind::Log { partitions } => {
                    partitions.saturating_mul(broker.topics.len().max(1))
                }
                BrokerKind::Queue | BrokerKind::PubSub => 0,
            };
            line(&broker.name, 1, self.broker, times(partitions, self.partition))
        });

        Bill { lines: services.chain(caches).chain(databases).chain(brokers).collect() }
    }
}

impl DesignChallenge {
    /// Prices the components that the reader runs.
    pub fn bill(&self, design: &Design) -> Bill {
        let mut bill = self.prices.bill(design);
        bill.lines.retain(|line| !self.is_external(&line.component));
        bill
    }
}
