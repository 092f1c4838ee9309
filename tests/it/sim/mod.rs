//! Tests of `hb_sim` that need a real lab, which that crate can't depend on.

mod batch;
mod batch_message;
mod divergence;
mod faults;
mod job_runner;
mod link;
mod link_file;
mod link_note;
mod ping;
