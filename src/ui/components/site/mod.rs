//! Site-wide services: navigation, themes, saved progress, and lab loading.

pub mod backup;
pub mod clock;
pub mod design_url;
pub mod drawings;
pub mod figure_links;
pub mod full_screen;
pub mod groups;
pub mod history_handoff;
pub mod lab_loader;
pub mod load_status;
pub mod navigation;
pub mod next_activity;
pub mod notebook;
pub mod qr_code;
pub mod run_url;
pub mod storage_notice;
pub mod study_store;
pub mod theme;
pub mod versions;
