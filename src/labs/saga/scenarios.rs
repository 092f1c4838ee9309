//! Named runs of the lab; their transcripts are in `tests/transcripts/`.

use crate::sim::{Scenario, Symptom};

/// All of them; the lab opens with the first.
pub(super) const ALL: &[Scenario] = &[
    Scenario::new("no-car", "No car to be had")
        .run("jitter=0%;t3=refuses")
        .try_first("Flight and hotel are booked, and there is no car: look in which order the bookings are taken back."),
    Scenario::new("refused", "One step refuses")
        .run("jitter=0%;refuses=3")
        .try_first("Let an earlier step refuse, then a later one: look how the way back grows with the way there."),
    Scenario::new("checkout", "A checkout that goes well")
        .run("saga=checkout;jitter=0%")
        .try_first("Three steps, each committed on its own: look what the customer has paid for while the saga is half-way."),
    Scenario::new("payment-declined", "The payment is declined")
        .run("saga=checkout;jitter=0%;t2=refuses")
        .try_first("The item is reserved, and the bank says no: look what is taken back, and what never happened. Then let a later step refuse."),
    Scenario::new("not-shipped", "Paid, and not shipped")
        .run("saga=checkout;jitter=0%;t3=refuses")
        .try_first("The card is charged, and there is nobody to ship the item: look what becomes of the money."),
    Scenario::new("crash", "A crash after the charge")
        .run("saga=checkout;jitter=0%;do=45ms:crash:n2,305ms:restart:n2")
        .try_first("The card is charged, and the orchestrator crashes before it hears of it; it comes up 260 ms later. Look what its log knows, and what payment does when it is asked again."),
    // Message 10 is the reply to the first refund.
    Scenario::new("double-refund", "A double refund")
        .run("saga=checkout;jitter=0%;t3=refuses;keys=off;do=85ms:drop:m10")
        .try_first("Shipping refuses, the refund is made, and the answer to it gets lost: look at what payment holds when the refund is tried again. Then switch the keys on."),
    Scenario::new("stuck-refund", "A refund that keeps failing")
        .run("saga=checkout;jitter=0%;t3=refuses;c2=fails")
        .try_first("Shipping refuses and so does every refund: look what is not taken back. Then choose payment, repair it, and try again by hand."),
    Scenario::new("last-item", "The last item")
        .run("saga=checkout;jitter=0%;stock=1;second=30ms;t3=refuses-first")
        .try_first("Two orders want the last item. Order 2 is refused for the sake of order 1, which then gives it back: look at the stock at the end. Then switch the semantic lock on."),
    Scenario::new("choreography", "The same, choreographed")
        .run("jitter=0%;style=choreography;t3=refuses")
        .try_first("No orchestrator: look which service knows what, and count the messages against those of the first scenario."),
    Scenario::new("silence", "Nobody is waiting")
        .run("jitter=0%;style=choreography;t2=hangs")
        .try_first("The hotel has the event and hangs: look who notices. Then set a deadline of 500 ms."),
];

/// The troubles that they show, as search finds them.
pub(super) const SYMPTOMS: &[Symptom] = &[
    Symptom::new("A payment fails in the middle of an order")
        .run("scenario=payment-declined")
        .seen("The item is reserved, and the bank says no."),
    Symptom::new("The payment works, and a later step fails")
        .run("scenario=not-shipped")
        .seen("The card is charged, shipping refuses, and the money goes back."),
    Symptom::new("Double charge: the customer pays twice")
        .run("scenario=crash;keys=off")
        .seen("The process crashes after the charge, and charges once more."),
];
