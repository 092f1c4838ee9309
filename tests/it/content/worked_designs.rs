//! Tests for worked designs: their structure, their interview data, and links to them.

use hb_book::{Markup, Measure, Segment};

use super::support::{Edit, build_ok, check};

const PATH: &str = "worked-designs/counter.md";
const FILES: [Edit<'_>; 4] = [
    ("figures/races.toml", "", r#"components = [{ name = "Likes", kind = "database" }]"#),
    ("figures/shards.toml", "", r#"components = [{ name = "Shards", kind = "database" }]"#),
    ("figures/counter.toml", "", r#"components = [{ name = "<App>", kind = "service" }]"#),
    (
        PATH,
        "",
        r#"+++
order = 1
title = "Design a counter"
name = "Counter"
description = "Count the likes on a post, without losing any of them when servers race."
difficulty = "easy"
needs = ["clocks"]
diagram = "counter.toml"
prompt = "Count *likes*."
mid = [{ id = "counts", point = "Counts.", see = "complete-design" }]
senior = [{ id = "shards", point = "Shards.", see = "estimates" }]
staff = [{ id = "prices", point = "Prices.", see = "follow-ups", raised_by = "e" }]
design_question = [
  { id = "x", ask = "X?", answer = "x" },
  { id = "y", ask = "Y?", answer = "y" },
  { id = "z", ask = "Z?", answer = "z" },
]
clarify = [
  { id = "a", ask = "A?", answer = "a" },
  { id = "b", ask = "B?", answer = "b" },
  { id = "c", ask = "C?", answer = "c" },
]
estimate = [
  { id = "likes", ask = "How many *likes*?", value = 1_200, measure = "rate", working = "Divide." },
  { id = "data", ask = "How much data?", value = 3.6e12, measure = "size", working = "Multiply." },
]
follow_up = [
  { id = "d", ask = "D?", answer = "d" },
  { id = "e", ask = "E?", answer = "e" },
  { id = "f", ask = "F?", answer = "f" },
]
change = { ask = "Now unlike.", answer = "Decrement." }
+++
## The whiteboard answer {#whiteboard}
## Requirements {#requirements}
## Estimates {#estimates}
## API {#api}
## Design {#high-level-design}
```simulation race
caption = "Two writers."
```
### All of it {#complete-design}
![One service.](figures/counter.toml "See [the levels](#levels).")
## Races {#deep-dive-races}
![One database.](figures/races.toml "A race.")
## Shards {#deep-dive-shards}
### By post {#by-post}
![Shards.](figures/shards.toml "Some shards.")
## In practice {#in-practice}
"#,
    ),
];
/// Marks the start of the file, where errors with the whole worked design are reported.
const AT_START: Edit<'_> = (PATH, "+++\norder", "‸+++\norder");

#[track_caller]
fn check_edits(edits: &[Edit<'_>], message: &str, help: &str) {
    check(&[&FILES, edits].concat(), &[(message, help)]);
}

#[test]
fn keeps_the_interview_as_data_and_renders_it_around_the_text() {
    let worked_design = build_ok(&FILES).worked_designs.remove(0);
    let interview = &worked_design.interview;
    assert_eq!(interview.prompt, Markup(Some("Count <em>likes</em>.".into())));
    let point = &interview.levels[0][0];
    assert_eq!((point.text.0.as_deref(), &*point.section.text), (Some("Counts."), "All of it"));
    assert_eq!(interview.design_questions[2].exchange.prompt.0.as_deref(), Some("Z?"));
    let ids: Vec<_> =
        worked_design.page.outline.iter().map(|heading| heading.id.as_str()).collect();
    assert_eq!((ids[0], &ids[ids.len() - 2..]), ("prompt", &["levels", "follow-ups"][..]));
    let Some(Segment::Html(Markup(Some(last)))) = worked_design.segments.last() else { panic!() };
    assert!(last.contains("D?") && last.contains("Now unlike."), "{last}");
    assert!(worked_design.thumbnail.contains("&lt;App&gt;"));
}

#[test]
fn links_to_a_worked_design_are_checked() {
    let page = |link: &str| {
        format!(
            "+++\ntitle = 'More'\norder = 9\ndescription = '{}'\n+++\n[it]({link})",
            "x".repeat(50)
        )
    };
    let text = page("counter.md#deep-dive-races");
    let book = build_ok(&[&FILES[..], &[("pages/more.md", "", &text)]].concat());
    let html = book.pages.last().unwrap().text.0.as_ref().unwrap();
    assert!(html.contains("href=\"walkthrough/counter/#deep-dive-races\""), "{html}");
    check_edits(
        &[(PATH, "(#levels)", "(‸#level)")],
        "chapter `counter` has no anchor `level`",
        "did you mean `levels`?",
    );
}

#[test]
fn a_rubric_point_is_raised_by_a_known_question() {
    check_edits(
        &[(PATH, "raised_by = \"e\"", "raised_by = \"‸chang\"")],
        "unknown question `chang`",
        "did you mean `change`?",
    );
}

#[test]
fn one_question_must_be_enough_to_reach_each_level() {
    let at_staff = (PATH, "staff = [{", "staff = [‸{");
    let only_a_bonus = (PATH, ", raised_by = \"e\"", "");
    let needs_two = (PATH, "point = \"Shards.\"", "point = \"Shards.\", raised_by = \"x\"");

    for edit in [only_a_bonus, needs_two] {
        check_edits(
            &[at_staff, edit],
            "a mock interview with one question can't reach the `staff` level",
            "use `raised_by`, so that a point of this level and of each lower one has come up \
             after one question",
        );
    }
}

#[test]
fn reads_the_key_estimates() {
    let estimates = build_ok(&FILES).worked_designs.remove(0).interview.estimates;
    let numbers = Vec::from_iter(estimates.iter().map(|entry| (entry.value, entry.measure)));

    assert_eq!(numbers, [(1_200.0, Measure::Rate), (3.6e12, Measure::Size)]);
    assert_eq!(estimates[0].prompt.0.as_deref(), Some("How many <em>likes</em>?"));
}

#[test]
fn an_estimate_has_a_positive_value_and_a_known_measure() {
    check_edits(
        &[(PATH, "value = 1_200", "value = ‸0")],
        "`value` must be a positive number",
        "write it without quotes or a unit, such as `1200` or `3.6e12`",
    );
    check_edits(
        &[(PATH, "measure = \"rate\"", "measure = \"‸speed\"")],
        "unknown measure `speed`",
        "use `rate`, `size`, `bandwidth`, or `count`",
    );
}

#[test]
fn requires_two_estimates() {
    check_edits(
        &[AT_START, (PATH, "{ id = \"data\"", "# { id = \"data\"")],
        "there are too few key estimates",
        "write at least two, each under `[[estimate]]` with `id`, `ask`, `value`, `measure`, and `working`",
    );
}

#[test]
fn whatever_is_saved_needs_its_own_id() {
    for (list, id, earlier) in [
        ("staff", "prices", "counts"),
        ("clarify", "b", "a"),
        ("estimate", "data", "likes"),
        ("follow_up", "f", "d"),
    ] {
        let entry = format!("{{ id = \"{id}\",");
        check_edits(&[(PATH, &entry, "‸{")], &format!("`{list}` is missing `id`"), "add `id = …`");
        check_edits(
            &[(PATH, &entry, &format!("{{ id = \"‸{earlier}\","))],
            &format!("ID `{earlier}` is used twice"),
            "give the newer entry an ID that has never been used",
        );
    }

    check_edits(
        &[(PATH, "id = \"likes\"", "id = \"‸all likes\"")],
        "`all likes` is not a valid ID",
        "use lowercase letters, digits, and single hyphens: `hot-key`",
    );
}

#[test]
fn a_new_follow_up_leaves_the_other_cards_alone() {
    let first = "follow_up = [{ id = \"new\", ask = \"New?\", answer = \"n\" },";
    let before = hb_book::cards(&build_ok(&FILES));
    let mut after =
        hb_book::cards(&build_ok(&[&FILES[..], &[(PATH, "follow_up = [", first)]].concat()));

    after.retain(|card| card.name != "design/counter/follow-up-new");
    assert_eq!(after, before);
}

#[test]
fn a_rubric_point_names_a_section() {
    check_edits(
        &[(PATH, "see = \"estimates\"", "see = \"‸estimate\"")],
        "unknown section `estimate`",
        "did you mean `estimates`?",
    );
}

#[test]
fn requires_the_standard_sections() {
    let help = "give the `##` headings these IDs: whiteboard, requirements, estimates, api, \
        high-level-design, two or three that start with deep-dive-, and in-practice";
    let edits = [("## API {#api}\n", ""), ("{#deep-dive-races}", "{#races}")];
    for (heading, replacement) in edits {
        check_edits(
            &[AT_START, (PATH, heading, replacement)],
            "the worked design doesn't have the standard sections",
            help,
        );
    }
}

#[test]
fn requires_a_figure_that_runs() {
    check_edits(
        &[AT_START, (PATH, "```simulation race\ncaption = \"Two writers.\"\n```\n", "")],
        "the worked design has no figure that runs",
        "add a `simulation` or a `live` block",
    );
}

#[test]
fn each_deep_dive_needs_a_figure() {
    let with_third = |text| [(PATH, "## In practice", text)];
    check_edits(
        &with_third("‸## Cost {#deep-dive-cost}\nOnly text.\n## In practice"),
        "the deep dive has no figure",
        "add a sequence diagram, another image, or a `live` or `simulation` block",
    );

    let simulation =
        "## Cost {#deep-dive-cost}\n```simulation cost\ncaption = \"Cost.\"\n```\n## In practice";
    build_ok(&[&FILES[..], &with_third(simulation)].concat());
}

#[test]
fn rejects_blocks_that_need_saved_progress() {
    check_edits(
        &[(PATH, "## API {#api}\n", "## API {#api}\n‸```quiz one\n```\n")],
        "`quiz` blocks are not allowed here",
        "move it to the top level of a chapter, outside lists and blockquotes",
    );
}
