//! Everything on the screen. [`page::Page`] is the root; each folder is one area of it.

pub mod actions;
pub mod catalogue;
pub mod charts;
pub mod commands;
pub mod controls;
pub mod course;
pub mod cycle;
mod destination;
mod draft;
pub mod figures;
pub mod help;
pub mod highlight;
pub mod inspector;
pub mod keyboard;
pub mod large_cluster;
mod manual;
mod mark_shape;
pub mod narration;
pub mod page;
pub mod panel;
pub mod recording;
mod site_header;
pub mod spacetime;
pub mod stage;
mod step_slider;
pub mod tools;
pub mod verdict_icon;
