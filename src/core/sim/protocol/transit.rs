//! Where a message is at one moment, for a scene.

/// What has become of a message that was sent.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Transit {
    /// It has covered this fraction of its way, from 0 to 1.
    InFlight(f64),
    /// It was delivered.
    Arrived,
    /// It will never be delivered.
    Lost,
}
