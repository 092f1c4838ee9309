//! Tests for `lab trace` and for analyzing its output.

use hb_labs::LABS;
use hb_sim::{Format, Run};

use crate::helpers::{run_json, run_lab, run_stdout, temp_file};

#[test]
fn trace_matches_engine_export() {
    for lab in LABS {
        // Use the last scenario because it differs from the default.
        if let Some(scenario) = lab.scenarios.last() {
            let run = Run::scenario(lab, scenario.id).unwrap();
            for format in Format::ALL {
                let arguments = [
                    "trace",
                    lab.id,
                    "--scenario",
                    scenario.id,
                    "--format",
                    format.id(),
                ];
                match (lab.engine.export)(&run, format) {
                    Some(text) => assert_eq!(run_stdout(&arguments).trim_end(), text.trim_end()),
                    None => assert_eq!(run_lab(&arguments).status.code(), Some(2)),
                }
            }
        }
    }
}

#[test]
fn shiviz_trace_can_be_analyzed() {
    for lab in LABS {
        let run = Run::new(lab);
        if let Some(log) = (lab.engine.export)(&run, Format::Shiviz) {
            let log = temp_file(&format!("{}.log", lab.id), &log);
            let report = run_json(&["analyze-log", log.to_str().unwrap(), "--json"]);
            assert!(report["events"].as_u64().unwrap() > 0, "{}", lab.id);
        }
    }
}
