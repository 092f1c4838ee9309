//! The lab's scene: two clients take a lock, and deposit money in one of the three accounts.

mod layout;
mod moment;
#[cfg(test)]
mod tests;
mod wording;

use hb_diagram::Kind;
use hb_diagram::scene::{
    Actor, Align, Canvas, Fault, Icon, Label, Link, Mark, Pill, Rect, Scene, Sign, Stat, Symbol,
    Target, Tone,
};
use hb_sim::protocol::{Cluster, NodeId, Protocol as _};
use hb_sim::{History, Micros, capitalize};

use self::layout::{LINE, Lane, Layout, outward};
use self::moment::{Access, Attempt, Depositor, Fate, LeaseState, Moment};
use super::account::{Account, WritePolicy};
use super::client::deposit_amount;
use super::protocol::{ACCOUNTS, INSTANCES, LOCK};
use super::{C1, Fencing};

/// The color of a pause or a delay.
const STALL: Tone = Tone::Gold;

/// Returns the color of a client and of what belongs to it.
const fn tone_of(client: NodeId) -> Tone {
    if client == C1 { Tone::Blue } else { Tone::Purple }
}

/// Draws the lock, the clients, and the shown account as of `at`.
pub fn draw(history: &History<Cluster<Fencing>>, at: Micros, canvas: Canvas) -> Scene {
    let moment = Moment::new(history, at);
    let mut painter = Painter {
        scene: Scene::new(canvas, wording::description(&moment)),
        layout: Layout(canvas),
        moment: &moment,
    };

    if let Some(account) = moment.account() {
        painter.account(account);
    }
    for client in &moment.clients {
        painter.client(client);
        painter.requests(client);
    }
    if moment.params().redlock {
        painter.instances();
    } else {
        painter.lock_service();
    }

    let callout = painter.layout.callout(&wording::callout(&moment));
    painter.scene.add("callout", callout);
    painter.scene
}

/// Returns what the shown account has accepted, lost, and rejected, as of `at`.
pub fn stats(history: &History<Cluster<Fencing>>, at: Micros) -> Vec<Stat> {
    let moment = Moment::new(history, at);
    let deposits: i64 = moment.account().map_or(0, |account| account.applied.values().sum());
    let lost = moment.lost();

    vec![
        Stat::new("Deposited", format!("€{deposits}"), Tone::Ink),
        Stat::new("Lost", format!("€{lost}"), if lost > 0 { Tone::Red } else { Tone::Ink }),
        Stat::new("Rejected requests", moment.rejections.to_string(), Tone::Ink),
    ]
}

/// Adds the parts of one moment to a scene.
struct Painter<'a> {
    scene: Scene,
    layout: Layout,
    moment: &'a Moment,
}

impl Painter<'_> {
    /// Adds a node's icon with any fault, and the target that selects it.
    fn node(&mut self, node: NodeId, actor: Actor, bounds: Rect) {
        let world = &self.moment.world;
        let name = world.protocol().name(node);
        // The configured pause is a slow step, so the cluster doesn't know that it's a pause.
        let mut clients = self.moment.clients.iter();
        let is_paused = clients.any(|client| client.id == node && self.moment.is_paused(client));
        let fault = world.status(node).fault().or(is_paused.then_some(Fault::Paused));

        self.scene.add(&name, actor.fault(fault));
        let target =
            Target { node, action: format!("Select {name}"), bounds: bounds.expanded(4.0) };
        self.scene.add(format!("{name}/target"), target);
    }

    /// Draws the single lock service, and its latest grant to each client.
    fn lock_service(&mut self) {
        let bounds = self.layout.lock_service();
        self.node(LOCK, Actor::new(Icon::Server, bounds, Tone::Gray), bounds);
        let name = Label::new("Lock service", bounds.right_center().offset(8.0, 0.0), Tone::Ink);
        self.scene.add("lock/name", name.align(Align::Start));

        for client in &self.moment.clients {
            let name = wording::name(self.moment, client);
            let route = self.layout.grant(client.id);
            let Some(lease) = client.lease else {
                self.scene.add(format!("{name}/grant"), Link::idle(route));
                continue;
            };

            let state = lease.state(self.moment.at);
            let tone = match state {
                LeaseState::Held => tone_of(client.id),
                LeaseState::Expired => Tone::Red,
                LeaseState::Released => Tone::Gray,
            };
            let style = if state == LeaseState::Held { Link::arrow } else { Link::dashed_arrow };
            self.scene.add(format!("{name}/grant"), style(route, tone));

            let text = wording::grant(self.moment, lease, self.layout.0);
            let label = text.map(|text| Pill::new(text, self.layout.grant_label(client.id), tone));
            self.scene.add_first_that_fits(format!("{name}/lock"), label);
        }
    }

    /// Draws Redlock's instances, each joined to the client whose key it holds.
    fn instances(&mut self) {
        for node in INSTANCES {
            let name = self.moment.world.protocol().name(node);
            let bounds = self.layout.instance(node);
            let owner = self.moment.key_owner(node).map(|client| client.id);
            let tone = owner.map_or(Tone::Gray, tone_of);
            self.node(node, Actor::new(Icon::Server, bounds, tone), bounds);

            let label = Label::new(&name, bounds.left_center().offset(-10.0, 0.0), Tone::Ink);
            self.scene.add(format!("{name}/name"), label);
            if let Some(owner) = owner {
                self.scene
                    .add(format!("{name}/key"), Link::arrow(self.layout.key(node, owner), tone));
            }
        }
        let title = Label::new("Redis", self.layout.instance(LOCK).above(13.0), Tone::Ink);
        self.scene.add("lock/name", title);
    }

    /// Draws the account, with its rule above it and its result below.
    fn account(&mut self, account: &Account) {
        let bounds = self.layout.account();
        let is_complete = self.moment.clients.iter().all(|client| client.deposit().is_some());
        let (result, tone) = match self.moment.lost() {
            0 if is_complete => (Some("✓ correct".to_owned()), Tone::Green),
            0 => (None, Tone::Ink),
            lost => (Some(format!("✗ €{lost} lost")), Tone::Red),
        };

        let actor = Actor::new(Icon::Component(Kind::Database), bounds, tone);
        self.node(ACCOUNTS, actor.value(format!("€{}", account.balance)), bounds);
        let full_name = format!("{} account", capitalize(account.policy.label()));
        let name = self.layout.0.pick("Account", &full_name);
        self.scene.add("account/name", Label::name(name, bounds));
        if let Some(result) = result {
            let pill = Pill::status(result, bounds, tone);
            self.scene.add("account/result", pill.filled());
        }

        let requirement = wording::requirement(self.moment, account);
        self.scene.add("account/accepts", Label::note("accepts", bounds.above(12.0 + LINE)));
        // In a run that never ends, the token outgrows its space.
        let rule = |size| Label::new(&requirement, bounds.above(12.0), Tone::Ink).size(size);
        self.scene.add_first_that_fits("account/rule", [13.0, 12.0].map(rule));

        if account.policy != WritePolicy::Unfenced {
            self.wall(account.policy);
        }
    }

    /// Draws the wall that stops a rejected request.
    fn wall(&mut self, policy: WritePolicy) {
        let wall = self.layout.wall();
        let line = Mark::lines([[wall.top_center(), wall.bottom_center()]], Tone::Gray);
        self.scene.add("wall", line.width(wall.width()));

        if self.layout.0 == Canvas::Wide {
            let name = if policy == WritePolicy::Fenced { "fence" } else { "check" };
            self.scene.add("wall/name", Label::note(name, wall.above(11.0)));
        }
    }

    /// Draws a client, with a padlock while it holds the lock.
    fn client(&mut self, client: &Depositor) {
        let name = wording::name(self.moment, client);
        let bounds = self.layout.client(client.id);
        let tone = tone_of(client.id);
        self.node(client.id, Actor::new(Icon::Person, bounds, tone), bounds);

        if self.moment.lease_state(client) == Some(LeaseState::Held) {
            let size = 0.42 * bounds.width();
            let center = bounds.center().offset(0.0, -outward(client.id) * 0.76 * bounds.height());
            self.scene
                .add(format!("{name}/padlock"), Symbol { sign: Sign::Lock, center, size, tone });
        }

        // The name is always next to the icon, and the status is beyond it.
        let (name_line, status_line) = if client.id == C1 { (1.0, 0.0) } else { (0.0, 1.0) };
        let task = format!("Client {name} adds €{}", deposit_amount(client.id));
        let task = Label::new(task, self.layout.client_line(client.id, name_line), Tone::Ink);
        self.scene.add(format!("{name}/name"), task);

        if let Some((text, tone)) = wording::status(self.moment, client) {
            let status = Label::new(text, self.layout.client_line(client.id, status_line), tone);
            self.scene.add(format!("{name}/status"), status);
        }
    }

    /// Draws a client's latest attempt, after the first one that was rejected.
    fn requests(&mut self, client: &Depositor) {
        match (client.rejected, client.latest) {
            (_, None) => {
                let key = format!("{}/idle", wording::name(self.moment, client));
                self.scene.add(key, Link::idle(self.layout.request(client.id, Lane::Direct)));
            }
            (_, Some(latest)) if latest.is_rejected() => self.request(client, latest, Lane::ToWall),
            (None, Some(only)) => self.request(client, only, Lane::Direct),
            (Some(rejected), Some(retry)) => {
                self.request(client, rejected, Lane::ToWall);
                self.request(client, retry, Lane::Retry);
            }
        }
    }

    /// Draws one attempt as a labeled arrow.
    fn request(&mut self, client: &Depositor, attempt: Attempt, lane: Lane) {
        const VERDICT_OFFSET: f64 = 23.0;

        let name = wording::name(self.moment, client);
        let key =
            |part| format!("{name}/{}/{part}", if lane == Lane::Retry { "retry" } else { "first" });
        let route = self.layout.request(client.id, lane);
        let (verdict, tone) = wording::verdict(self.moment, client, attempt);

        // Each shape has its own key, so that one doesn't morph into the next.
        let (shape, link) = match attempt.access {
            Access::Read(_) => ("read", Link::dashed_arrow(route.reversed(), tone)),
            Access::Write(_, Fate::Accepted) => ("write", Link::arrow(route, tone)),
            Access::Write(_, Fate::InFlight(progress)) => {
                // The tip starts beyond the label, and stops short of the account.
                ("write", Link::dashed_arrow(route.until(0.8 + 0.15 * progress), tone))
            }
            Access::Write(_, Fate::Lost) => ("stop", Link::lost(route.until(0.85))),
            Access::Write(_, Fate::Rejected(_)) | Access::ReadRejected => {
                ("stop", Link::lost(route))
            }
        };
        self.scene.add(key(shape), link);

        let center = self.layout.request_label(client.id, lane);
        let label = Pill::new(wording::attempt(self.moment, attempt, self.layout.0), center, tone);
        let is_read = matches!(attempt.access, Access::Read(_));
        self.scene.add(key("label"), if is_read { label } else { label.filled() });

        if let Some(verdict) = verdict.filter(|_| lane != Lane::Retry) {
            let anchor = center.offset(10.0, outward(client.id) * VERDICT_OFFSET);
            self.scene.add(key("verdict"), Label::new(verdict, anchor, tone));
        }
    }
}
