//! What the lab can be set to, and the settings as the rules use them.

use serde::Serialize;

use crate::sim::{Choice, Config, Micros, Parameter, in_groups};

/// The three links: the parameter of each, and its ends from west to east.
pub const LINKS: [(&str, Site, Site); 3] = [
    ("west-north", Site::West, Site::North),
    ("north-east", Site::North, Site::East),
    ("west-east", Site::West, Site::East),
];

/// A place with a copy of the account, and a phone that always reaches it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Site {
    /// Pays first.
    West,
    /// Lies between the two.
    North,
    /// Asks last.
    East,
}

impl Site {
    /// From left to right.
    pub const ALL: [Self; 3] = [Self::West, Self::North, Self::East];

    /// Where it stands in [`Site::ALL`].
    pub const fn place(self) -> usize {
        self as usize
    }

    /// Its name on the page.
    pub const fn name(self) -> &'static str {
        ["West", "North", "East"][self.place()]
    }
}

/// What a link lets through until it heals.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Link {
    /// Everything.
    #[default]
    Whole,
    /// Nothing.
    Cut,
    /// What goes to its eastern end.
    Eastward,
    /// What goes to its western end.
    Westward,
}

/// Whom a site waits for before it answers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Rule {
    /// Nobody.
    #[default]
    Here,
    /// One other site, and nobody once the time is up (as in Gilbert and Lynch 2002, section 4).
    Try,
    /// One other site: two of three.
    Majority,
    /// Both others.
    All,
}

impl Rule {
    /// How many other sites have to reply.
    pub const fn needs(self) -> u8 {
        match self {
            Self::Here => 0,
            Self::Try | Self::Majority => 1,
            Self::All => 2,
        }
    }
}

/// The settings of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The rule for a read of the balance.
    pub reads: Rule,
    /// The rule for a payment.
    pub writes: Rule,
    /// In the order of [`LINKS`].
    pub links: [Link; 3],
    /// From any site to another and back.
    pub trip: Micros,
    /// How long a site waits for the replies to one question.
    pub timeout: Micros,
    /// From one answer to the next request.
    pub pause: Micros,
    /// Whether East pays as well.
    pub second: bool,
    /// Whether the links come back, and everybody reads again.
    pub heals: bool,
    /// Whether copies are merged by their payments, and not by which is newer.
    pub adds_up: bool,
}

impl Setting {
    /// The settings of a run.
    pub fn of(config: &Config) -> Self {
        let rules = [Rule::Here, Rule::Try, Rule::Majority, Rule::All];
        let links = [Link::Whole, Link::Cut, Link::Eastward, Link::Westward];
        // Whole milliseconds: the microseconds that keep events apart then never decide a timeout.
        let time = |id| Micros::from_millis(config.time(id).0 / 1_000);
        Self {
            reads: config.pick("reads", &rules),
            writes: config.pick("writes", &rules),
            links: LINKS.map(|(id, ..)| config.pick(id, &links)),
            trip: time("trip"),
            timeout: time("timeout"),
            pause: time("pause"),
            second: config.is_on("second"),
            heals: config.is_on("heals"),
            adds_up: config.choice("merge") == "payments",
        }
    }

    /// Whether a message gets from one site to another while nothing has healed.
    pub fn passes(&self, from: Site, to: Site) -> bool {
        let mut links = LINKS.iter().zip(self.links);
        links.any(|(&(_, west, east), link)| {
            let (out, back) = ((west, east) == (from, to), (east, west) == (from, to));
            match link {
                Link::Whole => out || back,
                Link::Cut => false,
                Link::Eastward => out,
                Link::Westward => back,
            }
        })
    }

    /// The requests in their order: where, and whether it is a payment.
    pub fn script(&self) -> Vec<(Site, bool)> {
        let mut script = vec![
            (Site::West, true),
            (Site::North, false),
            (Site::East, false),
        ];
        if self.second {
            script.push((Site::East, true));
        }
        if self.heals {
            script.extend(Site::ALL.map(|site| (site, false)));
        }
        script
    }

    /// How many requests come before anything heals.
    pub fn in_the_cut(&self) -> usize {
        3 + usize::from(self.second)
    }
}

/// All parameters, in the order of the page.
pub(super) const PARAMETERS: &[Parameter] = &in_groups([
    Parameter::choice("writes", "A payment needs", RULES, 0)
        .group("The choice")
        .help("Whom a site waits for, first to read the balance and then to store the new one."),
    Parameter::choice("reads", "A read needs", RULES, 0)
        .help("Whom a site waits for before it shows the balance."),
    Parameter::time("timeout", "Timeout", (10, 300), 100, 10)
        .help("How long a site waits for the replies to one question."),
    Parameter::choice("west-north", "West–North", STATES, 0)
        .group("Network")
        .help("What this link lets through. No site passes messages on."),
    Parameter::choice("north-east", "North–East", STATES, 1).help("What this link lets through."),
    Parameter::choice("west-east", "West–East", STATES, 1).help("What this link lets through."),
    Parameter::time("trip", "Round trip", (2, 200), 60, 2)
        .help("From any site to another and back."),
    Parameter::time("pause", "Pause between requests", (0, 100), 40, 2)
        .group("Phones")
        .help("They take turns: each asks so long after the one before has its answer."),
    Parameter::switch("second", "East pays too", false)
        .help("Another $200, if the balance that East finds covers them."),
    Parameter::switch("heals", "The links heal", false)
        .group("Afterwards")
        .help("Then the sites exchange their copies, and everybody reads again."),
    Parameter::choice("merge", "A merge keeps", MERGES, 0)
        .help("What a site does with a copy that differs from its own."),
]);

const RULES: &[Choice] = &[
    Choice::new("here", "only its own site")
        .help("Answers from the own copy; the others are told later."),
    Choice::new("try", "two, or else its own site")
        .help("Asks the others, and answers from the own copy if none replies in time."),
    Choice::new("majority", "two of three")
        .help("Gives an error unless another site replies in time."),
    Choice::new("all", "all three").help("Gives an error unless both others reply in time."),
];

const STATES: &[Choice] = &[
    Choice::new("whole", "whole").help("Every message arrives."),
    Choice::new("cut", "cut").help("Every message is lost."),
    Choice::new("eastward", "only →").help("Messages to the first of the two sites are lost."),
    Choice::new("westward", "only ←").help("Messages to the second of the two sites are lost."),
];

const MERGES: &[Choice] = &[
    Choice::new("newest", "the newer balance")
        .help("Results are shipped, and the last write wins."),
    Choice::new("payments", "every payment")
        .help("Operations are shipped, and each is counted once."),
];
