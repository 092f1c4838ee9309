//! Review drill: the final balance after two writes under an expiring lock.

use super::Metric;
use hb_sim::{Draw, Drill};

pub(super) const ALL: &[Drill] = &[Drill::new("what-is-left", "{account}")
    .question("An account holds €100 and {rule}. c1 acquires a lock with a TTL of {ttl} s, reads the balance, pauses for {pause} s, and writes it back plus €20. c2 adds €30 as soon as it can get the lock. A rejected client starts over. What is the final balance?")
    .run("scenario=paused-holder;ttl={ttl}s;pause={pause}s;account={account}")
    .draws(&[
        Draw::new(
            &["ttl", "pause", "lock"],
            &[
                &["10", "14", EXPIRED],
                &["5", "12", EXPIRED],
                &["10", "4", HELD],
                &["8", "20", EXPIRED],
            ],
        ),
        Draw::new(
            &["account", "rule", "so"],
            &[
                &[Metric::Unfenced.id(), "accepts every write", "{lock}"],
                &[Metric::Fenced.id(), "rejects stale fencing tokens", "A late write carries a stale token and is rejected, so the client starts over with the new balance."],
                &[Metric::Unfenced.id(), "accepts every write", "{lock}"],
            ],
        ),
    ])
    .answers(&[
        ("150", "€150", "{so}"),
        ("130", "€130", "{so}"),
        ("120", "€120", "{so}"),
    ])
    .explanation("An expired lock doesn’t stop a client from writing. Only the account can reject a late write, using a token that increases with each lock holder.")];

const EXPIRED: &str =
    "The lock expires after {ttl} s, and c1 overwrites c2’s deposit with 100 + 20.";
const HELD: &str =
    "c1 still holds the lock when it writes, so c2 reads the updated balance afterward.";
