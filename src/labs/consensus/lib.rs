//! The labs on consensus, leader election, and locks.

pub mod election;
pub mod fencing;
pub mod paxos;
pub mod raft;
