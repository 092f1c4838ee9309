//! A table of what each member believes about every other.

use leptos::prelude::*;

use crate::swim::Swim;
use crate::swim::membership::Entry;
use crate::swim::narration::Letter;
use hb_components::player::playback::{Playback, Player};
use hb_components::player::snapshot::distinct_snapshot;
use hb_sim::ActionTarget;
use hb_sim::protocol::{Cluster, Member, NodeId, Status};

/// One member's actual status and its list.
#[derive(Clone, Debug, Default, PartialEq)]
struct Row {
    status: &'static str,
    entries: Vec<Entry>,
}

impl Row {
    fn new(member: &Member<Swim>) -> Self {
        let status = match member.status {
            Status::Crashed => "down",
            Status::Paused => "paused",
            Status::Up if member.state.has_left() => "left",
            Status::Up => "up",
        };
        Self { status, entries: member.state.list.entries().collect() }
    }
}

/// Renders the table at the playback cursor.
pub fn view(player: Player<Cluster<Swim>>) -> AnyView {
    let playback = player.playback;
    let snapshot = distinct_snapshot(player);
    let members = Memo::new(move |_| 1..=playback.node_count());

    let row = move |node: NodeId| {
        let row = Memo::new(move |_| {
            let snapshot = snapshot.get();
            let member = snapshot.world.members().get(usize::from(node) - 1);
            // A member that this snapshot lacks has a blank row, with no status or entries.
            member.map(|member| Row::new(member)).unwrap_or_default()
        });
        row_view(playback, node, row)
    };
    let heading = |node| view! { <th scope="col">{Letter(node).to_string()}</th> };

    view! {
        <figure class="panel swim-lists">
            <table>
                <caption>
                    "Each row is one member’s list: alive (✓), suspect (?), or dead (✗), \
                     with the incarnation number."
                </caption>
                <thead>
                    <tr>
                        <th scope="col">"Member"</th>
                        {move || members.get().map(heading).collect_view()}
                    </tr>
                </thead>
                <tbody>{move || members.get().map(row).collect_view()}</tbody>
            </table>
        </figure>
    }
    .into_any()
}

/// Renders one member's list, headed by a button that selects the member.
fn row_view(playback: Playback, node: NodeId, row: Memo<Row>) -> AnyView {
    let target = ActionTarget::Node(node);
    let cell = |Entry { health, incarnation, .. }| {
        let label = format!("{}, incarnation {incarnation}", health.name());
        view! {
            <td data-health=health.name()>
                <span role="img" aria-label=label>
                    {health.symbol()}
                    <small>{incarnation}</small>
                </span>
            </td>
        }
    };

    view! {
        <tr data-status=move || row.read().status>
            <th scope="row">
                <button
                    type="button"
                    aria-pressed=move || (playback.selection.get() == target).to_string()
                    on:click=move |_| playback.toggle_selection(target)
                >
                    {move || format!("{} {}", Letter(node), row.read().status)}
                </button>
            </th>
            {move || row.get().entries.into_iter().map(cell).collect_view()}
        </tr>
    }
    .into_any()
}
