//! Validates `isolation` against Hermitage and a recording of PostgreSQL.

use hb_labs::isolation::{LAB, Level};
use hb_tests::schedules::{self, COUNT, LEVELS, LabRun, RECORDED_SEED};

use super::with_commas;

references! {
    LAB:
    hermitage,
    #[ignore = "slow: make ci"]
    weaker_levels_match_postgres,
    #[ignore = "slow: make ci"]
    serializable_matches_postgres,
    #[ignore = "slow: make ci"]
    serializable_levels_commit_no_anomalies,
}

/// The interleavings from Martin Kleppmann's [Hermitage](https://github.com/ept/hermitage), in the
/// notation of [`expand`]. Each has the trace that it documents for PostgreSQL at the weakest level
/// that prevents the anomaly.
const HERMITAGE: [(&str, &str, &str); 14] = [
    (
        "G0",
        "w1 11 id=1; w2 12 id=1; w1 21 id=2; c1; r3; w2 22 id=2; c2",
        "1n1 2w 1n1 1c/2n1 3r1=11,2=21 2n1 2c r1=12,2=22",
    ),
    ("G1a", "w1 101 id=1; r2; a1; r2; c2", "1n1 2r1=10,2=20 1a 2r1=10,2=20 2c r1=10,2=20"),
    (
        "G1b",
        "w1 101 id=1; r2; w1 11 id=1; c1; r2; c2",
        "1n1 2r1=10,2=20 1n1 1c 2r1=11,2=20 2c r1=11,2=20",
    ),
    (
        "G1c",
        "w1 11 id=1; w2 22 id=2; r1 id=2; r2 id=1; c1; c2",
        "1n1 2n1 1r2=20 2r1=10 1c 2c r1=11,2=22",
    ),
    (
        "OTV",
        "w1 11 id=1; w1 19 id=2; w2 12 id=1; c1; r3 id=1; w2 18 id=2; r3 id=2; c2; r3 id=2; r3 id=1; c3",
        "1n1 1n1 2w 1c/2n1 3r1=11 2n1 3r2=19 2c 3r2=18 3r1=12 3c r1=12,2=18",
    ),
    ("PMP", "r1 value=30; i2 3,30; c2; r1 value%3=0; c1", "1r 2n1 2c 1r 1c r1=10,2=20,3=30"),
    (
        "PMP",
        "w1 value+10; d2 value=20; c1; r2 value=20; c2",
        "1n2 2w 1c/2e40001 2e25P02 2a r1=20,2=30",
    ),
    (
        "P4",
        "r1 id=1; r2 id=1; w1 11 id=1; w2 11 id=1; c1; c2",
        "1r1=10 2r1=10 1n1 2w 1c/2e40001 2a r1=11,2=20",
    ),
    (
        "G-single",
        "r1 id=1; r2 id=1; r2 id=2; w2 12 id=1; w2 18 id=2; c2; r1 id=2; c1",
        "1r1=10 2r1=10 2r2=20 2n1 2n1 2c 1r2=20 1c r1=12,2=18",
    ),
    (
        "G-single",
        "r1 value%5=0; w2 12 value=10; c2; r1 value%3=0; c1",
        "1r1=10,2=20 2n1 2c 1r 1c r1=12,2=20",
    ),
    (
        "G-single",
        "r1 id=1; r2; w2 12 id=1; w2 18 id=2; c2; d1 value=20; c1",
        "1r1=10 2r1=10,2=20 2n1 2n1 2c 1e40001 1a r1=12,2=18",
    ),
    (
        "G2-item",
        "r1 id in (1,2); r2 id in (1,2); w1 11 id=1; w2 21 id=2; c1; c2",
        "1r1=10,2=20 2r1=10,2=20 1n1 2n1 1c 2e40001 r1=11,2=20",
    ),
    (
        "G2",
        "r1 value%3=0; r2 value%3=0; i1 3,30; i2 4,42; c1; c2",
        "1r 2r 1n1 2n1 1c 2e40001 r1=10,2=20,3=30",
    ),
    (
        "G2",
        "r1; w2 value+5 id=2; c2; r3; c3; w1 0 id=1; c1",
        "1r1=10,2=20 2n1 2c 3r1=10,2=25 3c 1e40001 1a r1=10,2=25",
    ),
];

/// Expands steps into SQL. Each has an operation, a transaction, any new value, and any filter.
fn expand(steps: &str) -> String {
    let mut text =
        "INSERT INTO test VALUES (1, 10), (2, 20); T1: BEGIN; T2: BEGIN; T3: BEGIN".to_owned();
    for step in steps.split("; ") {
        let operation = &step[..1];
        let txn = &step[1..2];
        let rest = step[2..].trim();
        let (sql, filter) = match operation {
            "r" => ("SELECT * FROM test".to_owned(), rest),
            "d" => ("DELETE FROM test".to_owned(), rest),
            "w" => {
                let (value, filter) = rest.split_once(' ').unwrap_or((rest, ""));
                (format!("UPDATE test SET value = {value}"), filter)
            }
            "i" => (format!("INSERT INTO test VALUES ({rest})"), ""),
            "c" => ("COMMIT".to_owned(), ""),
            _ => ("ROLLBACK".to_owned(), ""),
        };
        let keyword = if filter.is_empty() { "" } else { "WHERE" };
        text += &format!("\nT{txn}: {sql} {keyword} {filter}");
    }
    text
}

fn hermitage() -> String {
    let mut prevented = LEVELS.map(|_| Vec::new());
    for (name, steps, trace) in HERMITAGE {
        let runs = LEVELS.map(|level| LabRun::new(&expand(steps), level));
        let weakest = runs.iter().position(|run| run.trace() == trace).expect(steps);
        assert!(runs[..weakest].iter().all(LabRun::has_anomaly), "{steps}");
        prevented[weakest].push(name);
        prevented[weakest].dedup();
    }
    prevented.map(|names| names.join(", ")).join("; ")
}

fn random_runs(level: Level) -> impl Iterator<Item = LabRun> {
    (0..COUNT).map(move |index| LabRun::new(&schedules::generate(RECORDED_SEED, index), level))
}

/// Returns the number of schedules whose trace is identical to the recorded one.
fn count_identical(level: Level) -> String {
    let column = LEVELS.iter().position(|other| *other == level).unwrap();
    let lines = include_str!("../../postgres/recorded.txt").lines().skip(1);
    let mut identical = 0_u32;
    let schedules =
        schedules::all(RECORDED_SEED, &hb_tests::repo_root().join("tests/postgres/examples"));
    for (run, line) in schedules.iter().map(|schedule| LabRun::new(schedule, level)).zip(lines) {
        // An empty column repeats the previous one.
        let postgres =
            line.split('|').take(column + 1).filter(|trace| !trace.is_empty()).last().unwrap();
        let trace = run.trace();
        expect_eq!(trace, postgres);
        identical += u32::from(trace == postgres);
    }
    with_commas(identical)
}

fn weaker_levels_match_postgres() -> String {
    [Level::ReadCommitted, Level::RepeatableRead].map(count_identical).join("; ")
}

fn serializable_matches_postgres() -> String {
    count_identical(Level::Serializable)
}

fn serializable_levels_commit_no_anomalies() -> String {
    let count = |level| {
        random_runs(level).filter(|run| run.has_anomaly() || !run.matches_a_serial_order()).count()
    };
    format!("{}; {}", count(Level::Serializable), count(Level::TwoPhaseLocking))
}

#[test]
#[ignore = "slow: make ci"]
fn the_dependency_graph_explains_every_unserializable_result() {
    for level in [Level::ReadUncommitted, Level::ReadCommitted, Level::RepeatableRead] {
        let runs = random_runs(level).take(300);
        let anomalies: Vec<_> = runs.filter(|run| !run.matches_a_serial_order()).collect();
        assert!(!anomalies.is_empty(), "{level:?}");
        for run in anomalies {
            assert!(run.has_anomaly(), "{level:?}: {}", run.trace());
        }
    }
}
