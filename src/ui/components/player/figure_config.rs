//! The settings of a lab that is embedded as an inline figure.

use hb_sim::lesson::FigureGoal;
use serde::{Deserialize, Serialize};

/// The configuration of an inline figure. When provided as context, the lab renders as this figure.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Figure {
    /// The figure's ID within the chapter, which may embed the same lab several times.
    pub id: String,
    /// The ID of the visualization to show, or empty for the first one.
    pub visualization: String,
    /// The parameters to show controls for, or empty for the lab's defaults.
    pub controls: Vec<String>,
    /// Whether to show playback controls. Use this only when timing is the point.
    pub has_playback: bool,
    /// Whether to show a button that reruns with a new seed.
    pub can_reseed: bool,
    /// The action to apply when a node is clicked, such as `crash`, or empty for none.
    pub click_action: String,
    /// What the reader is asked to achieve, if the figure should confirm it.
    pub goal: Option<FigureGoal>,
    /// Whether to show only a text list of the events up to the cursor, so that the user can
    /// predict what happens next.
    #[serde(default)]
    pub events_only: bool,
    /// A run in link format. The figure opens by playing from that run's cursor up to its own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plays_from: Option<String>,
}
