//! Lays out the pictures of real runs, and checks that their texts can be read.
//!
//! With `PICTURES=FOLDER`, the tests also write what they check as SVG files.

mod animation;
mod cycle;
mod embeds;
mod exercises;
mod figure_nodes;
mod figures;
mod findings;
mod first_screens;
mod front;
mod intervals;
mod markup;
mod node_names;
mod slide;
mod space_time;
mod stage;
mod support;
mod thumbnails;
mod topology;
