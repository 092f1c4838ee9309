//! The site's pages: one module per route, plus shared code.

// Leptos view types are deeply nested.
#![recursion_limit = "256"]

pub mod about;
pub mod app;
pub mod bank;
pub mod calendar;
pub mod chapter;
mod copy_math;
pub mod design;
pub mod drill;
pub mod essentials;
mod form;
pub mod glossary;
pub mod group;
pub mod head;
pub mod home;
pub mod interactive;
pub mod interview;
pub mod lab;
pub mod layout;
pub mod library;
pub mod markup;
pub mod not_found;
pub mod offline;
pub mod practice;
pub mod print;
pub mod question;
pub mod questions;
pub mod read_marks;
pub mod reading_position;
pub mod reference;
pub mod review;
mod run_mount;
pub mod search;
pub mod site_section;
pub mod study;
pub mod term_card;
pub mod text;
pub mod your_data;
