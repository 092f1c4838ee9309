//! The labs on consistency, replication, partitioning, CRDTs, and storage.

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
