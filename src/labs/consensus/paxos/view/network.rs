//! Manual message delivery. Each message waits in its acceptor's column until the user delivers it.

use leptos::prelude::*;

use super::PaxosPlayer;
use super::ballots::BallotTable;
use crate::paxos::Params;
use hb_components::dom::browser;
use hb_components::player::figure_config::Figure;
use hb_sim::ActionTarget;
use hb_sim::protocol::{MessageView, faults};

/// The ballot table, with a button for each in-flight message. A message that is never clicked is
/// lost.
#[component]
pub fn ManualDelivery(player: PaxosPlayer) -> impl IntoView {
    let playback = player.playback;
    let at = playback.at_on_event();
    let pending = Memo::new(move |_| {
        let world = player.history.with(|history| history.world_at(at()));
        let params = world.protocol().params();
        group_by_acceptor(params, world.view().messages)
    });

    let columns = move || {
        let columns = pending.get().into_iter().map(|messages| {
            let buttons = messages.into_iter().map(|message| {
                let target = ActionTarget::Message(message.id);
                let deliver = move |_| {
                    if let Some(kind) = playback.lab.action("deliver") {
                        playback.act(kind, target, 0);
                    }
                };
                view! {
                    <button type="button" data-deliver=message.id on:click=deliver>
                        {message.label}
                    </button>
                }
            });
            view! { <div class="paxos-messages">{buttons.collect_view()}</div> }
        });
        columns.collect_view()
    };

    // An inline figure always keeps its own run.
    let can_switch_scenario = use_context::<Figure>().is_none();
    let is_idle = Memo::new(move |_| {
        let is_held = playback.actions().iter().any(|action| action.kind == faults::HOLD.id);
        !is_held && pending.with(|columns| columns.iter().all(Vec::is_empty))
    });

    let start_manual_run = move |_| {
        playback.open_scenario("manual-delivery");
        playback.visualization.set("network".to_owned());
        request_animation_frame(|| browser::focus_selector(".paxos-network"));
    };
    let start_button = move || {
        (can_switch_scenario && is_idle.get()).then(|| {
            view! {
                <button type="button" data-command="manual-delivery" on:click=start_manual_run>
                    "Start a manual run"
                </button>
            }
        })
    };

    view! {
        <figure class="panel">
            <BallotTable player />
            <div
                class="paxos-network needs-wasm"
                role="group"
                aria-label="Select a message to deliver it"
            >
                {columns}
                {start_button}
            </div>
            <button
                type="button"
                class="needs-wasm"
                data-command="undo"
                disabled=move || !playback.can_undo()
                on:click=move |_| playback.undo()
            >
                "Undo"
            </button>
            <figcaption>
                "Select a message to deliver it. Any message you don’t select is delayed or lost, \
                 which is the worst this network can do."
            </figcaption>
        </figure>
    }
}

/// A message awaiting delivery.
#[derive(Clone, Debug, PartialEq, Eq)]
struct PendingMessage {
    id: u32,
    label: String,
}

/// Groups in-flight messages by the acceptor that sends or receives them. Omits messages to
/// learners.
fn group_by_acceptor(params: &Params, messages: Vec<MessageView>) -> Vec<Vec<PendingMessage>> {
    let mut columns: Vec<Vec<PendingMessage>> = vec![Vec::new(); params.acceptors.into()];
    let first_acceptor = params.proposers.saturating_add(1);

    for message in messages {
        let is_request = message.from < first_acceptor;
        let proposer = if is_request { message.from } else { message.to };
        let acceptor = if is_request { message.to } else { message.from };
        if proposer >= first_acceptor {
            continue;
        }

        let index = acceptor.checked_sub(first_acceptor).map(usize::from);
        let Some(column) = index.and_then(|index| columns.get_mut(index)) else { continue };

        let direction = if is_request { "from" } else { "to" };
        let label = format!("{direction} Proposer {proposer}:\n{}", message.label.text);
        column.push(PendingMessage { id: message.id, label });
    }
    columns
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::paxos::{LAB, Paxos};
    use hb_sim::protocol::Cluster;
    use hb_sim::{History, Run};

    #[test]
    fn groups_pending_prepares_by_acceptor() {
        let run = Run::scenario(&LAB, "manual-delivery").unwrap();
        let history: History<Cluster<Paxos>> = History::simulate(&run);
        let world = history.last();

        let columns = group_by_acceptor(world.protocol().params(), world.view().messages);

        for column in columns {
            let labels: Vec<&str> = column.iter().map(|message| message.label.as_str()).collect();
            assert_eq!(labels, ["from Proposer 1:\nprepare 1", "from Proposer 2:\nprepare 2"]);
        }
    }
}
