//! The labs on consistency, replication, partitioning, CRDTs, and storage.

// Views are deeply nested types.
#![recursion_limit = "256"]
#![cfg_attr(
    not(feature = "views"),
    allow(dead_code, unused_imports, reason = "some items are only for the views")
)]

pub mod cap_partition;
pub mod consistency_checker;
pub mod crdt;
mod follower_scene;
pub mod hash_ring;
pub mod lsm_tree;
pub mod merkle_sync;
pub mod quorum;
pub mod replication_lag;
pub mod session_guarantees;
