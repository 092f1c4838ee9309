//! What more than one feature's pages use. Nothing here imports a feature.

pub(crate) mod answer_header;
pub mod answers;
pub mod calendar;
pub(crate) mod challenges;
pub(crate) mod chapter_link;
pub(crate) mod copy_math;
pub(crate) mod feedback;
pub(crate) mod filter_url;
pub(crate) mod form;
pub(crate) mod grades;
pub mod head;
pub mod level;
pub mod library;
pub(crate) mod markdown;
pub mod markup;
pub(crate) mod model_answer;
pub mod not_found;
pub(crate) mod practice_nav;
pub(crate) mod question_filter;
pub(crate) mod quiz;
pub mod report;
pub(crate) mod run_mount;
pub mod self_grade;
pub mod site_section;
pub mod text;
pub(crate) mod written_exercise;
