//! The space-time diagram of any protocol.

use hb_sim::protocol::{Cluster, Protocol};

use crate::{Frame, View};

pub fn timeline<P: Protocol>() -> View {
    View::tables("timeline", "Timeline", |_: &Frame<'_, Cluster<P>>| Vec::new())
}
