//! The workbench's sections.

pub mod add_to_meeting;
pub mod analysis;
pub mod batch_jobs;
pub mod batch_panel;
pub mod event_log;
pub mod export;
pub mod guide;
pub mod invariant_list;
mod job_status;
mod lab_challenges;
pub mod last_run;
pub mod model_check_panel;
mod picture;
pub mod predictions;
pub(crate) mod presenter;
pub mod share;
pub(crate) mod validation;
