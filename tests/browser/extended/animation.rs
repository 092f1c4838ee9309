//! Tests that the browser animates playback, and that it stops on time.

use crate::support::lab;
use crate::support::session::{Session, browser};

const PLAY: &str = "document.querySelector('[data-command=play]').click();";

async fn play(session: &Session, name: &str, visualization: &str) {
    open_at_start(session, name, visualization).await;
    session.execute(PLAY).await;
}

async fn open_at_start(session: &Session, name: &str, visualization: &str) {
    lab::open_run(session, name, &format!("at=0ms;view={visualization}")).await;
    let at_start = "document.querySelector('.scrubber').value === '0'";
    session.wait_until("the run is at its start", at_start).await;
}

async fn expect_animations(session: Session) {
    open_at_start(&session, "quorum", "scene").await;
    // Listen first, because a short run can finish between two commands.
    let listen = "document.querySelector('.scene').addEventListener('transitionrun',
        event => window.hasMoved ||= event.propertyName === 'transform');";
    session.execute(&format!("{listen}{PLAY}")).await;
    session.wait_until("part of the scene glides", "window.hasMoved === true").await;

    let is_still = "document.querySelector('[data-command=play]').ariaLabel !== 'Pause'
        && document.getAnimations().length === 0";
    session.wait_until("the scene stops with playback", is_still).await;
}

#[test]
fn the_scene_animates_until_playback_stops() {
    browser().run_test(expect_animations);
}

#[test]
fn animations_run_in_webkit() {
    browser().in_webkit().run_test(expect_animations);
}

#[test]
fn playback_stops_on_time_despite_speed_changes() {
    browser().run_test(|session| async move {
        lab::open_run(&session, "quorum", "at=2ms").await;
        let at_stop_time = "document.querySelector('.scrubber').value === '2000'";
        session.wait_until("the run is open", at_stop_time).await;

        let play_and_change_speed = "document.querySelector('[data-command=start]').click();
            document.querySelector('[data-command=play]').click();
            const speed = document.querySelector('[data-set=speed]');
            setInterval(() => {
                speed.selectedIndex = 1 - Math.min(speed.selectedIndex, 1);
                speed.dispatchEvent(new Event('change'));
            }, 20);";
        session.execute(play_and_change_speed).await;

        let stopped = "document.querySelector('[data-command=play]').ariaLabel === 'Play'";
        session.wait_until("playback stops", stopped).await;
        session.expect("playback stopped at the link's time", at_stop_time).await;
    });
}

#[test]
fn reduced_motion_disables_animations() {
    browser().run_test(|session| async move {
        session.emulate_reduced_motion().await;
        play(&session, "quorum", "scene").await;
        let is_playing = "Number(document.querySelector('.scrubber').value) > 0";
        session.wait_until("playback advances", is_playing).await;
        let no_animations = "document.getAnimations().length === 0";
        session.expect("nothing is animated", no_animations).await;
    });
}
