//! End-to-end tests of the built site. Run by `cargo xtask test`; see the crate's documentation.

mod browser_history;
mod catalogue;
mod choosing;
mod drafts;
mod embeds;
mod errors;
mod findings;
mod hosts;
mod keyboard;
mod large_cluster;
mod links;
mod loading;
mod margin;
mod narration;
mod pointer_input;
mod protocols;
mod scenes;
mod search_and_history;
mod smoke;
mod stage_layout;
mod steps;
mod teaching;
mod time;
mod tools;
mod tour;
mod truth;
