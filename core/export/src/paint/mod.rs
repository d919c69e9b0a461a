//! Writes pictures as files. A [`Picture`](playground_scene::Picture) first becomes a [`Page`] of paths and glyphs, so that a
//! format's writer knows no form, colour token or font.

mod book;
mod gif;
mod glyphs;
mod page;
mod pdf;
mod raster;
pub(crate) mod svg;
#[cfg(test)]
mod tests;

pub(crate) use book::Book;
pub(crate) use gif::Gif;
pub use glyphs::FontFile;
pub(crate) use glyphs::Glyphs;
pub(crate) use page::Page;
pub(crate) use pdf::Pdf;
pub(crate) use raster::{png, rasterise};
