//! The scene's text: its callout, its headline, and its text equivalent.

use hb_sim::prose::{format_thousands, join_names};
use hb_theory::hashing::{Node, NodeFilter, Ring, Scheme};

use super::arcs;
use super::moment::{Change, Key, Lookup, Moment, Side};
use crate::hash_ring::names::server_name;
use crate::hash_ring::{EventKind, Share};

const NO_SERVERS: &str = "No server is left to own the keys.";

/// What the ring's callout is about.
pub(super) enum Topic<'a> {
    NoServers,
    /// This share of the keys has no live replica.
    Unavailable(Share),
    /// The typed key has no live replica.
    LostKey(&'a Lookup),
    Lookup(&'a Lookup),
    Change(Change<'a>),
    Balance,
}

/// Picks the most important thing to say about a moment.
pub(super) fn topic<'a>(moment: &'a Moment<'_>) -> Topic<'a> {
    if moment.world.serving() == 0 {
        return Topic::NoServers;
    }

    let unavailable = moment.world.last().map_or(Share::NONE, |event| event.unavailable);
    match (&moment.lookup, moment.change) {
        (Some(lookup), _) if lookup.is_typed && moment.is_lost(lookup.key.hash) => {
            Topic::LostKey(lookup)
        }
        (Some(lookup), _) if lookup.is_typed => Topic::Lookup(lookup),
        _ if unavailable > Share::NONE => Topic::Unavailable(unavailable),
        (Some(lookup), None) => Topic::Lookup(lookup),
        (Some(lookup), _) if lookup.is_hot || lookup.key.has_moved() => Topic::Lookup(lookup),
        (_, Some(change)) => Topic::Change(change),
        (None, None) => Topic::Balance,
    }
}

/// Explains a scheme that has a ring.
pub(super) fn ring_callout(moment: &Moment<'_>) -> String {
    match topic(moment) {
        Topic::NoServers => NO_SERVERS.to_owned(),
        Topic::Unavailable(share) => format!("{share} of the keys have no live replica."),
        Topic::LostKey(lookup) => lost_key(lookup),
        Topic::Lookup(lookup) if lookup.is_hot => hot_key(lookup),
        Topic::Lookup(lookup) => ring_lookup(moment, lookup),
        Topic::Change(change) => movement(change),
        Topic::Balance => balance(moment),
    }
}

fn lost_key(lookup: &Lookup) -> String {
    format!("Every replica of {} is down.", lookup.name)
}

fn hot_key(lookup: &Lookup) -> String {
    format!("Every request for the hot key goes to {}.", server_name(lookup.key.owner))
}

fn ring_lookup(moment: &Moment<'_>, Lookup { key, name, .. }: &Lookup) -> String {
    let owner = server_name(key.owner);
    let next = moment.world.ring().owner(key.hash, NodeFilter::Up);
    if let Some(full) = next.filter(|next| *next != key.owner) {
        return format!("{} is full, so {name} goes on to {owner}.", server_name(full));
    }

    let gains = moment.change.is_some_and(|change| change.kind.gains_keys());
    match key.moved_from().map(server_name) {
        Some(old) if gains => format!("Going clockwise, {name} now meets {owner} before {old}."),
        Some(old) => format!("{name} moves clockwise from {old} to {owner}."),
        None => format!("The first server clockwise from {name} is {owner}."),
    }
}

fn movement(change: Change<'_>) -> String {
    let name = server_name(change.server);
    let others = match change.effect.other {
        Some(other) => server_name(other),
        None => format!("{} servers", change.effect.others),
    };

    if change.effect.moved == Share::NONE {
        "No key has to move.".to_owned()
    } else if change.effect.has_collateral() {
        format!("Keys also move between servers other than {name}.")
    } else if change.effect.others == 0 {
        format!("{name} takes all the keys.")
    } else if change.kind.gains_keys() {
        format!("{name} takes keys from {others}. The rest stay.")
    } else {
        format!("Only {name}’s keys move, clockwise to {others}.")
    }
}

fn balance(moment: &Moment<'_>) -> String {
    let Some((busiest, share)) = moment.busiest() else {
        return NO_SERVERS.to_owned();
    };

    if let Some((id, before)) = moment.relieved_server() {
        let [before, now] = [before, moment.share_of(id)].map(percent);
        return format!(
            "More points even out the load: {} had {before}, now {now}.",
            server_name(id)
        );
    }

    let name = server_name(busiest);
    let share = percent(share);
    if moment.has_one_point_each() && moment.world.params().scheme == Scheme::Ring {
        format!("{name} has the longest arc, with {share} of the keys.")
    } else {
        format!("{name} has the most keys: {share}.")
    }
}

/// Explains a scheme that has no ring.
pub(super) fn columns_callout(moment: &Moment<'_>) -> String {
    let Some(lookup) = &moment.lookup else {
        return NO_SERVERS.to_owned();
    };
    if lookup.is_hot {
        return hot_key(lookup);
    }

    match (moment.world.params().scheme, moment.change) {
        (Scheme::Modulo, Some(change)) if change.effect.has_collateral() => {
            format!("{}, so most keys get a new remainder.", cause(change))
        }
        (_, Some(change)) if change.effect.has_collateral() => {
            format!("{}, and other servers’ keys move too.", cause(change))
        }
        (_, Some(change)) => format!("{}. Only its keys move.", cause(change)),
        (Scheme::Modulo, None) => "The remainder of a key’s hash picks its server.".to_owned(),
        (Scheme::Rendezvous, None) => "The server with the highest score gets the key.".to_owned(),
        (_, None) => "Jump hash computes a server from a key’s hash.".to_owned(),
    }
}

/// Introduces the key that is worked out.
pub(super) fn example_title(moment: &Moment<'_>, lookup: &Lookup) -> String {
    let article = if lookup.is_hot { "The" } else { "Key" };
    let subject = format!("{article} {}", lookup.name);
    match moment.divisor(Side::Now) {
        Some(_) => format!("{subject} hashes to {}", moment.short_hash(lookup.key)),
        None => subject,
    }
}

/// Returns a long and a short way to say how a key's server is chosen.
pub(super) fn choice(moment: &Moment<'_>, key: Key, side: Side) -> Option<[String; 2]> {
    let hash = moment.short_hash(key);
    let result = match moment.divisor(side) {
        Some(divisor) => format!("{hash} mod {divisor} = {}", hash % divisor),
        None => format!("Server {}", server_name(key.owner_on(side)?)),
    };
    let prefix = match side {
        Side::Before => "Before: ",
        Side::Now if moment.change.is_some() => "Now: ",
        Side::Now => "",
    };
    Some([format!("{prefix}{result}"), result])
}

/// Returns the ring's main result, between the lines above and below it.
pub(super) fn headline(moment: &Moment<'_>) -> [String; 3] {
    if moment.world.serving() == 0 {
        return ["The keys are on", "0 servers", ""].map(str::to_owned);
    }

    match moment.change {
        Some(change) if moment.shows_individual_keys => {
            let amount = format!("{} of {}", moment.moved_keys(), moment.keys.len());
            let effect = match change.handover() {
                Some([_, taker]) => format!("keys move to {}", server_name(taker)),
                None => "keys move".to_owned(),
            };
            [format!("Server {}", cause(change)), amount, effect]
        }
        Some(change) => [
            format!("Server {}", cause(change)),
            change.effect.moved.to_string(),
            "of the keys move".to_owned(),
        ],
        None if moment.shows_individual_keys => {
            ["Each key goes", "clockwise", "to the next server"].map(str::to_owned)
        }
        None => ["Each server sits at".to_owned(), points_each(moment), "on the ring".to_owned()],
    }
}

pub(super) fn points_each(moment: &Moment<'_>) -> String {
    counted(moment.world.params().virtual_nodes.into(), "point")
}

/// Returns the busiest server's load, rounded like the bars.
pub(super) fn busiest_load(moment: &Moment<'_>) -> String {
    // Beside a dozen drawn keys, the share has to say that it counts many more.
    if moment.shows_individual_keys {
        let sample = moment.world.sample();
        let share = moment.request_shares(sample).into_iter().fold(0.0, f64::max);
        return format!("{} of {}", percent(share), counted(sample.owners.len() as u64, "key"));
    }

    // With no servers left, the load is zero.
    let share = moment.busiest().map_or(0.0, |(_, share)| share);
    let load = if moment.is_skewed() { "requests" } else { "keys" };
    format!("{} of {load}", percent(share))
}

/// Returns a note that the colors are sampled, if the ring has too many points to draw.
pub(super) fn ring_note(ring: &Ring) -> Option<String> {
    let points = counted(ring.points().len() as u64, "point");
    arcs::is_sampled(ring).then(|| format!("The colors are a sample of {points}"))
}

fn counted(count: u64, noun: &str) -> String {
    let ending = if count == 1 { "" } else { "s" };
    format!("{} {noun}{ending}", format_thousands(count))
}

fn cause(change: Change<'_>) -> String {
    let verb = match change.kind {
        EventKind::Joined { .. } => "joins",
        EventKind::Left => "leaves",
        EventKind::Failed => "fails",
        EventKind::Recovered => "recovers",
        EventKind::Reweighted { .. } => "is resized",
        EventKind::Started { .. } | EventKind::Rejected(_) => "is unchanged",
    };
    format!("{} {verb}", server_name(change.server))
}

/// Returns a word for a server that is down or has just changed.
pub(super) fn status(moment: &Moment<'_>, server: Node) -> Option<&'static str> {
    let change = moment.change.filter(|change| change.server == server.id);
    match change.map(|change| change.kind) {
        Some(EventKind::Joined { .. }) => Some("new"),
        Some(EventKind::Left) => Some("gone"),
        Some(EventKind::Recovered) => Some("back"),
        _ => (!server.up).then_some("down"),
    }
}

/// Returns a long and a short title for a list of this many servers.
pub(super) fn list_titles(moment: &Moment<'_>, rows: usize) -> [String; 2] {
    let load = if moment.is_skewed() { "Requests" } else { "Keys" };
    if moment.shows_individual_keys {
        return ["Keys on each server", load].map(str::to_owned);
    }

    let share = format!("Share of {}", load.to_lowercase());
    match moment.servers.len() {
        count if count > rows => {
            [format!("{share} ({rows} of {count})"), format!("{rows} of {count} servers")]
        }
        _ => [share, load.to_owned()],
    }
}

/// Returns the titles of the baseline's bars and the current ones.
pub(super) fn column_titles(moment: &Moment<'_>) -> [String; 2] {
    match moment.change {
        Some(_) => ["Before", "After"].map(str::to_owned),
        None => [counted(1, "point"), points_each(moment)],
    }
}

/// Formats a share from 0 to 1 with about two significant digits.
pub(super) fn percent(share: f64) -> String {
    // Below 9.5%, a whole number would have only one digit.
    let decimals = usize::from(share > 0.0 && share < 0.095);
    format!("{:.decimals$}%", 100.0 * share)
}

/// Says where the followed key is stored, including its replicas.
pub(super) fn lookup_result(moment: &Moment<'_>) -> Option<String> {
    let lookup @ Lookup { key, name, .. } = moment.lookup.as_ref()?;
    if moment.is_lost(key.hash) {
        return Some(lost_key(lookup));
    }

    let params = moment.world.params();
    let owner = format!("Server {} owns {name}", server_name(key.owner));
    if params.scheme != Scheme::Ring || params.replicas == 1 {
        return Some(format!("{owner}."));
    }

    let replicas = moment.world.ring().owners(key.hash, params.replicas, NodeFilter::All);
    let names: Vec<String> = replicas.into_iter().map(server_name).collect();
    Some(format!("{owner}, which is stored on {}.", join_names(&names)))
}

/// Returns the scene's text equivalent.
pub(super) fn description(moment: &Moment<'_>) -> String {
    let world = moment.world;
    let count = format!("Servers: {}.", world.ring().nodes().len());
    let event = world.last().map(|event| event.describe(world.params()));
    let callout = if moment.has_ring() { ring_callout(moment) } else { columns_callout(moment) };

    let sentences: Vec<String> =
        [Some(count), event, Some(callout)].into_iter().flatten().collect();
    sentences.join(" ")
}
