//! Pages for print: a PDF, or a web page if the text has a script that no font of ours has.

use super::{Glyphs, Page, Pdf, svg};
use crate::{Exported, Size, words};
use playground_scene::svg::escape;

/// A document whose pages have one size.
pub(crate) enum Book {
    Pdf(Box<Pdf>),
    /// One SVG for each page. The browser that prints them supplies the fonts.
    WebPage {
        title: String,
        pages: Vec<u8>,
    },
}

impl Book {
    /// Begins a PDF, unless some character that `glyphs` was asked for is missing.
    pub(crate) fn new(title: &str, glyphs: &Glyphs) -> Self {
        if glyphs.has_missing() {
            Self::WebPage { title: title.into(), pages: vec![] }
        } else {
            Self::Pdf(Box::new(Pdf::new(title)))
        }
    }

    /// Returns whether the book would show boxes, and so must be begun again.
    pub(crate) fn lacks_glyphs(&self, glyphs: &Glyphs) -> bool {
        matches!(self, Self::Pdf(_)) && glyphs.has_missing()
    }

    pub(crate) fn add(&mut self, page: &Page) {
        match self {
            Self::Pdf(pdf) => pdf.add(page),
            Self::WebPage { pages, .. } => pages.append(&mut svg::write(page)),
        }
    }

    /// Returns one file for each book. All books must have been begun after the last missing character was found.
    pub(crate) fn export(books: impl IntoIterator<Item = Self>, size: Size, glyphs: &Glyphs) -> Exported {
        Exported {
            files: books.into_iter().map(|book| book.finish(size)).collect(),
            steps: vec![],
            size: Some(size),
            is_web_page: glyphs.has_missing(),
            warning: words::missing_glyphs(
                glyphs,
                "this is a web page and no PDF: open it in a browser, and print it from there",
            ),
        }
    }

    fn finish(self, Size { width, height }: Size) -> Vec<u8> {
        match self {
            Self::Pdf(pdf) => pdf.finish(),
            Self::WebPage { title, pages } => {
                let style = format!(
                    "@page {{ size: {width}px {height}px; margin: 0 }} body {{ margin: 0 }} svg {{ display: block; break-inside: avoid }}"
                );
                let head = format!(
                    "<!doctype html>\n<meta charset=\"utf-8\">\n<title>{}</title>\n<style>{style}</style>\n",
                    escape(&title)
                );
                [head.into_bytes(), pages].concat()
            }
        }
    }
}
