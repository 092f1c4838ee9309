//! Browser sessions, page objects, and servers shared by the tests.

pub mod action_budget;
pub mod browser_pool;
pub mod driver;
pub mod lab;
pub mod module_cache;
pub mod offline;
pub mod progress;
pub mod sample_pages;
pub mod scene;
pub mod session;
pub mod site;
pub mod smoke;
pub mod sweep;
pub mod test_server;
