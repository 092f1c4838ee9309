//! A review drill on which value a second proposer may propose.

use super::Metric;
use hb_sim::{Draw, Drill};

pub(super) const ALL: &[Drill] = &[
    // Messages 7 to 9 are the accept requests for gold to a1, a2, and a3.
    Drill::new("red-or-blue", Metric::Chosen.id())
        .question("There are three acceptors, and p1 has crashed. {accepted} accepted its value, gold. Now p2, which wants blue, starts a higher ballot and reaches {reached}. Which value is chosen?")
        .run("scenario=competing-values;do=0ms:cut:n2-{cut},{lost},26ms:crash:n1")
        .draws(&[
            Draw::new(
                &["accepted", "lost"],
                &[
                    &["Only a1 has", "25ms:drop:m8,25ms:drop:m9"],
                    &["No acceptor has", "25ms:drop:m7,25ms:drop:m8,25ms:drop:m9"],
                    &["a1 and a2 have", "25ms:drop:m9"],
                    &["Only a2 has", "25ms:drop:m7,25ms:drop:m9"],
                ],
            ),
            Draw::new(
                &["reached", "cut"],
                &[&["a2 and a3", "n3"], &["a1 and a3", "n4"], &["a1 and a2", "n5"]],
            ),
        ])
        .answers(&[
            ("1", "Gold", "Neither acceptor that p2 reaches has accepted anything, so p2 is free to propose blue."),
            ("2", "Blue", "An acceptor reports gold, so p2 must propose gold instead of its own value."),
            ("0", "Neither", "Two of three acceptors is a majority, and both respond."),
        ])
        .explanation("p2 can’t tell whether gold was chosen, so it adopts gold if any acceptor in its majority reports it. If none does, gold can’t have been chosen."),
];
