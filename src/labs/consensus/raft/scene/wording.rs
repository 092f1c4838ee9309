//! The scene's text. A headline must fit on two lines of a phone, which is about 85 characters.

use hb_diagram::scene::Tone;
use hb_sim::capitalize;

use crate::raft::moment::{Moment, Replica, Request};
use crate::raft::Role;
use crate::raft::inspector::{effective_members, membership_label};
use crate::raft::log::{Command, Entry};
use crate::raft::message::ClientOp;
use crate::raft::params::ReadMode;
use crate::raft::quorum::Voters;
use crate::raft::reachability::is_isolated;
use crate::raft::report::lost_entry;
use crate::raft::roster::{
    describe_command, format_key_value, key_name, node_name, server_names, server_numbers,
};
use crate::raft::server::Votes;

/// Explains the most important thing that is happening. A failure is red, and a recovery is green.
pub fn headline(moment: &Moment<'_>) -> (String, Tone) {
    let failure = violation(moment).or_else(|| split_vote(moment));
    if let Some(text) = failure {
        return (format!("✗ {text}"), Tone::Red);
    }

    // The erased entry is already red, and a red headline would compete with it.
    if let Some(text) = overwrite(moment) {
        return (text, Tone::Ink);
    }

    let isolation = isolation(moment);
    if let Some(text) = recovery(moment).filter(|_| isolation.is_none()) {
        return (format!("✓ {text}"), Tone::Green);
    }

    let text = isolation
        .or_else(|| confirmed_read(moment))
        .or_else(|| moment.leader().map(|leader| replication(moment, leader)))
        .unwrap_or_else(|| election(moment));
    (text, Tone::Ink)
}

fn violation(moment: &Moment<'_>) -> Option<String> {
    let stale_read = moment.requests().find_map(|request| Some((request.server, request.missed?)));
    let leader = moment.leader();

    if let Some(((entry, _), leader)) = lost_entry(moment.world).zip(leader) {
        return Some(format!("{entry} was committed, but {} won without it.", leader.name()));
    }
    if let Some((server, missed)) = stale_read {
        let value = match missed.op {
            ClientOp::Write(key, value) => format_key_value(key, value),
            ClientOp::Read(_) => "a write".to_owned(),
        };
        return Some(format!(
            "{} answered without asking the others, so it missed {value}.",
            node_name(server)
        ));
    }

    let term = leader?.server.current_term;
    let winners = moment.leaders().filter(|other| other.server.current_term == term).count();
    (winners > 1).then(|| format!("{winners} servers won the same election, in term {term}."))
}

fn split_vote(moment: &Moment<'_>) -> Option<String> {
    (moment.leader().is_none() && moment.is_split_vote())
        .then(|| "They timed out together and split the vote, so nobody becomes leader.".to_owned())
}

fn overwrite(moment: &Moment<'_>) -> Option<String> {
    let old = moment.overwrites.first()?;
    let loser = moment.replica(old.node)?;

    let was_committed =
        loser.server.ghost.overwritten.is_some_and(|applied| applied.index == old.index);
    let was_only_copy = moment.replicas.iter().all(|replica| {
        replica.server.log.get(old.index) != Some(&old.entry)
            && (replica.node == old.node || moment.overwrite_on(replica).is_none())
    });

    let write = describe_command(&old.entry.command);
    Some(if was_committed {
        format!("The write {write} was committed, but the new leader overwrote it.")
    } else if was_only_copy && loser.led(old.entry.term) {
        format!("Only {} had {write}, so the new leader overwrote it.", loser.name())
    } else {
        format!("The write {write} was never committed, so the new leader overwrote it.")
    })
}

/// Explains how the cluster got over its leader's crash.
fn recovery(moment: &Moment<'_>) -> Option<String> {
    let leader = moment.leader()?;
    let crashed = moment.predecessor(leader).filter(|old| !old.is_up())?;
    let name = leader.name();

    if !moment.contents.has_logs {
        let mut running = moment.replicas.iter().filter(|replica| replica.is_up());
        let had_no_rival = running.all(|voter| voter.server.voted_for == Some(leader.node));
        return had_no_rival
            .then(|| format!("{name}’s timer ran out first, so it got the votes to take over."));
    }

    // Without the election restriction, the write survived only by luck.
    let (index, entry) = leader.commands().next()?;
    let is_guaranteed = moment.world.protocol().params().rules.election_restriction
        && crashed.server.ghost.max_applied >= index
        && crashed.server.log.get(index) == Some(&entry);
    is_guaranteed.then(|| {
        format!(
            "A majority had stored {}, so it survived the old leader’s crash.",
            subject(entry.command)
        )
    })
}

/// Explains what a leader can't do while it's cut off from the majority.
fn isolation(moment: &Moment<'_>) -> Option<String> {
    let isolated =
        moment.leaders().find(|leader| is_isolated(moment.world, (leader.node, leader.server)))?;
    let name = isolated.name();

    let has_reads =
        matches!(&isolated.server.role, Role::Leader(state) if !state.pending_reads.is_empty());
    let stuck = moment.newest_command(isolated).filter(|spread| !spread.is_committed);
    let successor = moment.leader().filter(|leader| leader.node != isolated.node);

    Some(if has_reads {
        format!("{name} can’t reach a majority to confirm that it still leads, so it won’t answer.")
    } else if let Some(spread) = stuck {
        format!("Without a majority, {name} can’t commit {}.", subject(spread.entry.command))
    } else if let Some(successor) = successor {
        format!("{name} is cut off, and doesn’t know that {} leads.", successor.name())
    } else {
        format!("{name} still leads, but it can’t reach a majority.")
    })
}

/// Explains why the latest operation can be trusted, if it's a read that used ReadIndex.
fn confirmed_read(moment: &Moment<'_>) -> Option<String> {
    let params = moment.world.protocol().params();
    let latest = moment.requests().max_by_key(|request| request.operation.invoked_at)?;
    let has_value = latest.operation.outcome?.value.is_some();

    (has_value && params.read_mode == ReadMode::ReadIndex && moment.leader()?.node == latest.server)
        .then(|| {
            format!("{} checked with a majority before it answered.", node_name(latest.server))
        })
}

/// Explains how far the leader's newest command has come.
fn replication(moment: &Moment<'_>, leader: &Replica<'_>) -> String {
    let name = leader.name();
    let Some(spread) = moment.newest_command(leader) else {
        return if moment.contents.has_logs {
            format!("{name} was elected, so the others copy its log.")
        } else {
            "Each heartbeat from the leader restarts a follower’s election timer.".to_owned()
        };
    };

    let subject = subject(spread.entry.command);
    let members = leader.server.members;
    if spread.is_committed {
        format!("A majority stored {subject}, so it’s committed.")
    } else if !members.is_quorum(spread.holders) && members.is_joint() {
        "Both the old and the new majority must agree.".to_owned()
    } else if !members.is_quorum(spread.holders) {
        let needed = members.new.majority();
        let copies = spread.holders.count();
        format!("{name} needs {needed} copies of {subject} to commit it, and has only {copies}.")
    } else if spread.entry.term < leader.server.current_term {
        format!("{name} can’t commit {subject} yet, because it’s from an earlier term.")
    } else {
        format!("A majority has {subject}, but {name} hasn’t heard that yet.")
    }
}

/// Explains why there is no leader.
fn election(moment: &Moment<'_>) -> String {
    let needed = votes(effective_members(moment.world).new.majority());
    match moment.candidates().as_slice() {
        [] => match moment.missing_leader() {
            Some(leader) => format!(
                "{}, the leader, crashed. The election timers are running down.",
                leader.name()
            ),
            None => "With no leader, the election timers run down.".to_owned(),
        },
        [(candidate, responses)] if is_refused_for_log(moment, candidate, *responses) => {
            format!("{}’s log is behind, so it’s denied votes.", candidate.name())
        }
        [(candidate, _)] => match deposed_by(moment, candidate) {
            Some(old) => format!("{old} saw {}’s higher term, and stepped down.", candidate.name()),
            None => format!("{} timed out, and needs {needed} to lead.", candidate.name()),
        },
        rivals => format!("{} servers timed out, and each needs {needed}.", rivals.len()),
    }
}

/// Names a leader that has moved to a candidate's term before its followers have.
fn deposed_by(moment: &Moment<'_>, candidate: &Replica<'_>) -> Option<String> {
    let followed = moment.replicas.iter().filter_map(|replica| replica.server.leader);
    followed
        .filter_map(|node| moment.replica(node))
        .filter(|old| old.is_up() && old.node != candidate.node)
        .find(|old| old.server.current_term == candidate.server.current_term)
        .map(Replica::name)
}

fn is_refused_for_log(moment: &Moment<'_>, candidate: &Replica<'_>, responses: Votes) -> bool {
    let mut refusers = responses.no.iter().filter_map(|node| moment.replica(node));
    moment.world.protocol().params().rules.election_restriction
        && refusers.any(|voter| voter.server.log.last() > candidate.server.log.last())
}

/// Names a command in a sentence.
fn subject(command: Command) -> String {
    match command {
        Command::ConfChange(_) => "the change".to_owned(),
        Command::Noop | Command::Write(_) => describe_command(&command),
    }
}

/// Formats a number of votes.
pub fn votes(count: u32) -> String {
    if count == 1 { "1 vote".to_owned() } else { format!("{count} votes") }
}

/// Says what a server is doing.
pub fn role(moment: &Moment<'_>, replica: &Replica<'_>) -> String {
    let server = replica.server;
    let lost_own_write =
        moment.overwrite_on(replica).is_some_and(|old| replica.led(old.entry.term));
    let membership = membership_label(effective_members(moment.world), replica.node);

    let is_vote_news = server.leader.is_none() || !moment.contents.has_logs;
    let choice = (server.voted_for.filter(|_| is_vote_news))
        .and_then(|node| moment.replica(node))
        .filter(|choice| choice.is_leader() || choice.votes().is_some());

    let role = match server.role {
        _ if !replica.is_up() => "crashed",
        Role::Leader(_) if moment.is_replaced(replica) => "old leader",
        Role::Leader(_) if moment.predecessor(replica).is_some() => "new leader",
        Role::Leader(_) => "leader",
        Role::Candidate(_) => "candidate",
        Role::PreCandidate(_) => "pre-vote",
        Role::Follower if lost_own_write => "old leader",
        Role::Follower => match (membership, choice) {
            (None, Some(choice)) => return format!("voted for {}", choice.name()),
            _ => membership.unwrap_or("follower"),
        },
    };
    role.to_owned()
}

/// Returns ways to label a log entry, longest first.
pub fn commands(command: Command) -> Vec<String> {
    match command {
        Command::Noop => vec![describe_command(&command)],
        Command::Write(write) => vec![
            describe_command(&command),
            format!("{}={}", key_name(write.key), write.value),
            write.value.to_string(),
        ],
        Command::ConfChange(members) => {
            let numbers = server_numbers(members.all());
            vec![format!("members {numbers}"), "members".to_owned(), numbers]
        }
    }
}

/// Labels the entries in a message, unless they are all no-ops.
pub fn entries(entries: &[Entry]) -> Option<String> {
    let shown: Vec<&Entry> =
        entries.iter().filter(|entry| entry.command != Command::Noop).collect();
    match shown.as_slice() {
        [] => None,
        [entry] => commands(entry.command).into_iter().next(),
        batch => Some(format!("{} entries", batch.len())),
    }
}

/// Says what a client is waiting for, or what it got.
pub fn result(moment: &Moment<'_>, request: Request<'_>) -> (String, Tone) {
    let operation = request.operation;
    let Some(outcome) = operation.outcome else {
        let is_sending = (moment.world.in_flight())
            .any(|(_, envelope)| envelope.from == request.client && envelope.lost.is_none());
        let text = match operation.op {
            _ if is_sending => operation.op.describe(),
            ClientOp::Write(key, value) => format!("{}: waiting", format_key_value(key, value)),
            ClientOp::Read(_) => "read: waiting".to_owned(),
        };
        return (text, Tone::Ink);
    };

    let value = match operation.op {
        ClientOp::Write(key, value) => format_key_value(key, value),
        // Only a write's outcome has no value, so the fallback is unreachable.
        ClientOp::Read(key) => format_key_value(key, outcome.value.unwrap_or(0)),
    };
    match operation.op {
        ClientOp::Write(..) => (format!("✓ {value} saved"), Tone::Green),
        ClientOp::Read(_) if request.missed.is_some() => (format!("✗ {value}, stale"), Tone::Red),
        ClientOp::Read(_) => (format!("✓ read {value}"), Tone::Green),
    }
}

/// Describes the whole picture, ending with its headline.
pub fn description(moment: &Moment<'_>, headline: &str) -> String {
    let mut sentences: Vec<String> =
        moment.replicas.iter().map(|replica| describe_server(moment, replica)).collect();

    let all: Voters = moment.replicas.iter().map(|replica| replica.node).collect();
    if let Some(first) = moment.replicas.first().filter(|first| first.side != all) {
        let names = server_names(first.side);
        sentences.push(format!("A partition separates {names} from the other servers."));
    }
    for request in moment.requests() {
        let (result, _) = result(moment, request);
        sentences.push(format!("{} shows “{result}.”", capitalize(&node_name(request.client))));
    }

    sentences.push(headline.to_owned());
    sentences.join(" ")
}

fn describe_server(moment: &Moment<'_>, replica: &Replica<'_>) -> String {
    let term = replica.server.current_term;
    let role = match replica.votes() {
        _ if !replica.is_up() => "has crashed".to_owned(),
        _ if replica.is_leader() => format!("leads term {term}"),
        Some(responses) => format!("is a candidate with {}", votes(responses.yes.count())),
        None => format!("is a follower in term {term}"),
    };
    let log = moment.newest_command(replica).map(|spread| {
        let state = if spread.is_committed { "committed" } else { "uncommitted" };
        format!(", and has {}, which is {state}", describe_command(&spread.entry.command))
    });
    format!("{} {role}{}.", replica.name(), log.unwrap_or_default())
}
