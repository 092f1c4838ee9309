//! Tests of the scene's layout and of what it claims.

use hb_test_support::{assert_scene_fits, assert_scene_fits_at_samples};

use super::*;
use crate::lsm_tree::LAB;

hb_test_support::lab_helpers!(LsmTree);

fn final_scene(link: &str) -> Scene {
    draw(&simulate(link), Micros::END, Canvas::Wide)
}

#[test]
fn every_scenario_fits() {
    for scenario in LAB.scenarios {
        assert_scene_fits_at_samples(&parse_run(&format!("scenario={}", scenario.id)), draw);
    }
}

#[test]
fn extreme_settings_fit() {
    for compaction in ["none", "size-tiered", "leveled"] {
        assert_scene_fits(&parse_run(&format!("compaction={compaction};flushes=1")), draw);
        let filtered = format!("compaction={compaction};bits=12;lookups=absent");
        assert_scene_fits_at_samples(&parse_run(&filtered), draw);
    }
}

#[test]
fn a_lookup_stops_at_the_newest_entry() {
    let scene = final_scene("flushes=4");
    assert_eq!(scene.text_of("result").unwrap(), "✓ Found: 3 files read");
    assert_eq!(scene.text_of("file/3/status").unwrap(), "✗ Read, not here");
    assert_eq!(scene.text_of("file/1/status").unwrap(), "✓ Found");
    assert_eq!(scene.text_of("file/0/status").unwrap(), "Not needed");
}

#[test]
fn the_oldest_files_share_a_row() {
    assert_eq!(final_scene("flushes=45").text_of("row/5/name").unwrap(), "40 more files");
}

#[test]
fn an_abridged_row_keeps_its_range_and_its_subject() {
    let keys: Vec<u32> = (0..10).collect();
    for subject in 0..=10 {
        let cells = rows::abridge(&keys, 5, Some(subject));
        assert_eq!(cells.len(), 5, "{cells:?}");
        assert!([0, subject.min(9), 9].iter().all(|key| cells.contains(&Some(*key))), "{cells:?}");
    }
}
