//! Tests for the three logical clocks, the order they induce, and answer grading.

use super::relay;
use crate::causality::{
    ClockRule, Comparison, Computation, Event, EventId, Grade, HybridRule, LamportRule, MessageId,
    VectorRule, VectorTimestamp, check, compare, pairs, timestamps,
};
use crate::clocks::{Hybrid, Lamport, Reading};

fn format_number(reading: Reading) -> String {
    reading.0.to_string()
}

/// Grades a single answer, leaving all others missing.
fn check_answer<R: ClockRule>(
    computation: &Computation,
    rule: &R,
    (event, answer): (usize, R::Timestamp),
    (grade, explanation): (Grade, &str),
) {
    let mut answers = vec![None; event];
    answers.push(Some(answer));

    let graded = check(computation, rule, &answers);

    assert_eq!(graded[event].grade, grade);
    assert_eq!(graded[event].explanation, explanation);
}

/// Builds a computation in which b has three local events, then receives the message sent by a's
/// fifth event.
fn late_receive() -> Computation {
    let message = MessageId(1);
    let mut events = vec![Event::local(0); 4];
    events.push(Event::send(0, message));
    events.extend(vec![Event::local(1); 3]);
    events.push(Event::receive(1, message));
    Computation::from_events(["a", "b"], events).unwrap()
}

#[test]
fn lamport_timestamps_count_longest_path() {
    let timestamps: Vec<u64> =
        timestamps(&relay(), &LamportRule).iter().map(|timestamp| timestamp.0).collect();
    assert_eq!(timestamps, [1, 2, 3, 4, 1, 3, 5]);
}

#[test]
fn vector_rule_matches_computation() {
    let relay = relay();
    let found = timestamps(&relay, &VectorRule);
    assert_eq!(found[6].0, [2, 2, 2]);
    for (id, timestamp) in relay.ids().zip(&found) {
        assert_eq!(timestamp.0, relay.vector(id));
    }
}

/// Kulkarni et al. 2014, figure 5: a process with physical readings 5, 6, 10, 7, 8, 10, 11, 11
/// receives the timestamps (10,5), (10,4), (10,99), and (10,31). The sender's physical clock is
/// fixed at 10, so its events get (10,0), (10,1), and so on.
#[test]
fn hybrid_timestamps_match_paper() {
    let mut readings = Vec::new();
    let mut events = Vec::new();
    for count in 0..100 {
        let event = match count {
            4 | 5 | 31 | 99 => Event::send(1, MessageId(count)),
            _ => Event::local(1),
        };
        events.push(event);
        readings.push(Reading(10));
    }

    let steps = [
        (5, None),
        (6, None),
        (10, Some(5)),
        (7, None),
        (8, Some(4)),
        (10, Some(99)),
        (11, Some(31)),
        (11, None),
    ];
    for (physical, message) in steps {
        readings.push(Reading(physical));
        events.push(match message {
            None => Event::local(0),
            Some(count) => Event::receive(0, MessageId(count)),
        });
    }

    let computation = Computation::from_events(["p", "q"], events).unwrap();
    let rule = HybridRule { readings: &readings, format_reading: format_number };
    let found: Vec<(i64, u32)> = timestamps(&computation, &rule)[100..]
        .iter()
        .map(|timestamp| (timestamp.l.0, timestamp.c))
        .collect();

    let published = [(5, 0), (6, 0), (10, 6), (10, 7), (10, 8), (10, 100), (11, 0), (11, 1)];
    assert_eq!(found, published);
}

#[test]
fn multiple_receives_use_latest_timestamp() {
    let m1 = MessageId(1);
    let m2 = MessageId(2);
    let events = [
        Event::send(0, m1),
        Event::local(1),
        Event::send(1, m2),
        Event { receives: vec![m1, m2], ..Event::local(2) },
    ];
    let computation = Computation::from_events(["a", "b", "c"], events).unwrap();

    assert_eq!(timestamps(&computation, &LamportRule)[3], Lamport(3));
    assert_eq!(timestamps(&computation, &VectorRule)[3].0, [1, 2, 1]);

    let readings = [7, 9, 9, 8].map(Reading);
    let rule = HybridRule { readings: &readings, format_reading: format_number };
    let expected = Hybrid { l: Reading(9), c: 2 };
    assert_eq!(timestamps(&computation, &rule)[3], expected);
}

#[test]
fn lamport_timestamps_order_concurrent_events() {
    let relay = relay();
    let expected =
        Comparison { agreeing: 13, invented: 6, concurrent_tied: 2, ..Comparison::default() };
    let lamport = timestamps(&relay, &LamportRule);
    assert_eq!(compare(&relay, &lamport), expected);

    let invented = pairs(&relay, &lamport)
        .find(|pair| pair.concurrent && pair.timestamps.is_some_and(std::cmp::Ordering::is_ne));
    let invented = invented.map(|pair| (pair.first, pair.second));
    assert_eq!(invented, Some((EventId(1), EventId(4))));
}

#[test]
fn vector_timestamps_match_causal_order() {
    let relay = relay();
    let expected = Comparison { agreeing: 13, recognized: 8, ..Comparison::default() };
    assert_eq!(compare(&relay, &timestamps(&relay, &VectorRule)), expected);
}

#[test]
fn physical_clock_may_contradict_causality() {
    let computation = Computation::from_events(
        ["a", "b"],
        [Event::send(0, MessageId(1)), Event::receive(1, MessageId(1)), Event::local(1)],
    )
    .unwrap();

    let expected = Comparison { contradicting: 1, agreeing: 1, tied: 1, ..Comparison::default() };
    let readings = [20, 10, 20].map(Reading);
    assert_eq!(compare(&computation, &readings), expected);

    let hybrid = HybridRule { readings: &readings, format_reading: format_number };
    let hybrid = compare(&computation, &timestamps(&computation, &hybrid));
    assert_eq!(hybrid.agreeing, 3);
}

#[test]
fn explains_correct_answer() {
    check_answer(
        &late_receive(),
        &LamportRule,
        (8, Lamport(6)),
        (
            Grade::Correct,
            "Correct: a receive takes the max of the local and message timestamps, plus one: \
             max(3, 5) + 1 = 6.",
        ),
    );
}

#[test]
fn explains_incorrect_answer() {
    check_answer(
        &late_receive(),
        &LamportRule,
        (8, Lamport(4)),
        (
            Grade::Incorrect,
            "Not 4: a receive takes the max of the local and message timestamps, plus one: \
             max(3, 5) + 1 = 6.",
        ),
    );
    check_answer(
        &late_receive(),
        &LamportRule,
        (0, Lamport(0)),
        (
            Grade::Incorrect,
            "Not 0: a process's first event gets 1 unless it is a receive: 0 + 1 = 1.",
        ),
    );
    check_answer(
        &late_receive(),
        &VectorRule,
        (8, VectorTimestamp(vec![5, 3])),
        (
            Grade::Incorrect,
            "Not [5, 3]: a receive takes the element-wise max of the local and message vectors, \
             then increments its own entry (b): [0, 3] and [5, 0] give [5, 3], then [5, 4].",
        ),
    );
    check_answer(
        &late_receive(),
        &VectorRule,
        (1, VectorTimestamp(vec![2])),
        (
            Grade::Incorrect,
            "Not [2]: a local or send event increments the process's own entry (a): \
             [1, 0] becomes [2, 0].",
        ),
    );
}

#[test]
fn explains_incorrect_hybrid_answer() {
    let computation = late_receive();
    let readings = [10, 10, 10, 10, 10, 7, 8, 10, 9].map(Reading);
    let rule = HybridRule { readings: &readings, format_reading: format_number };
    let check_incorrect = |event, explanation| {
        let answer = Hybrid { l: Reading(1), c: 0 };
        check_answer(&computation, &rule, (event, answer), (Grade::Incorrect, explanation));
    };

    check_incorrect(
        0,
        "Not (1, 0): l = max(local 0, physical 10) = 10; \
         only the physical clock has that value, so c resets to 0.",
    );
    check_incorrect(
        1,
        "Not (1, 0): l = max(local 10, physical 10) = 10; c increments from 0: 0 + 1 = 1.",
    );
    check_incorrect(
        8,
        "Not (1, 0): l = max(local 10, message 10, physical 9) = 10; \
         the local and message values tie, so c = max(0, 4) + 1 = 5.",
    );
}

#[test]
fn detects_carried_error() {
    let answers: Vec<Option<Lamport>> = [2, 3].map(|time| Some(Lamport(time))).to_vec();

    let graded = check(&late_receive(), &LamportRule, &answers);

    assert_eq!(graded[0].grade, Grade::Incorrect);
    assert_eq!(graded[1].grade, Grade::CarriedError);
    assert_eq!(graded[1].expected, Lamport(2));
    assert!(graded[1].explanation.ends_with("the correct value is 2."));
}

#[test]
fn missing_answer_does_not_reveal_solution() {
    let graded = check(&late_receive(), &VectorRule, &[]);
    assert_eq!(graded.len(), 9);
    for result in graded {
        assert_eq!(result.grade, Grade::Missing);
        assert_eq!(result.explanation, "No timestamp yet.");
    }
}
