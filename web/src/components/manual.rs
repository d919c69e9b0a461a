//! Links to the manual. They open in another tab, so that the run stays as it is.

use crate::navigation::location;
use yew::prelude::*;

/// A page of the manual.
#[derive(Clone, Copy)]
pub(super) struct ManualPage {
    /// The name of the page's file in `docs/`, without the extension.
    name: &'static str,
    title: &'static str,
}

/// Declares a constant for each page of the manual. A page whose file is missing does not compile in a test build.
macro_rules! pages {
    ($($constant:ident = $name:literal, $title:literal;)*) => {$(
        pub(super) const $constant: ManualPage = ManualPage { name: $name, title: $title };
        #[cfg(test)]
        const _: &str = include_str!(concat!("../../../docs/", $name, ".md"));
    )*};
}

pages! {
    INTRODUCTION = "introduction", "Manual";
    TUTORIAL = "tutorial", "Guide for students";
    TEACHING = "teaching", "Guide for lecturers";
    FIRST_PROGRAM = "first-program", "Guide for programmers";
    MAELSTROM = "maelstrom", "Guide for Maelstrom users";
    USING_THE_PAGE = "using-the-page", "Using the page";
    COURSE = "course", "Using a lesson";
    LESSONS = "lessons", "Writing lessons";
    HOMEWORK = "homework", "Grading homework";
    SHEETS = "sheets", "Problem sheets";
    EXERCISES = "exercises", "Notations";
    LABS = "labs", "Labs";
    EMBEDDING = "embedding", "Embedding";
    PROGRAM_API = "program-api", "Program API";
    RUN_LANGUAGE = "run-language", "Run language";
    SEARCHING = "searching", "Searching";
    CONDITIONS = "conditions", "Conditions";
    HISTORY_FORMATS = "history-formats", "History formats";
}

impl ManualPage {
    /// Returns the manual page's address; `None` if the playground was saved as one file, which has no manual.
    pub(super) fn address(self) -> Option<String> {
        address(self.name)
    }

    /// Renders the manual page's title as a link.
    pub(super) fn link(self, class: &'static str) -> Html {
        link(self.name, self.title, class)
    }
}

/// Renders an "In the manual:" line with links to `pages`, for example under an error message.
pub(super) fn link_row(pages: &[ManualPage]) -> Html {
    html! {
        if INTRODUCTION.address().is_some() {
            <div class="manual-links">{ "In the manual:" }{ for pages.iter().map(|page| page.link("")) }</div>
        }
    }
}

/// Renders a link to the manual page of the system `slug`.
pub(super) fn system_link(slug: &str, label: &str, class: &'static str) -> Html {
    link(&format!("systems/{slug}"), label, class)
}

fn address(name: &str) -> Option<String> {
    location::site_of_saved_file().is_none().then(|| format!("manual/{name}.html"))
}

fn link(name: &str, label: &str, class: &'static str) -> Html {
    html! {
        if let Some(href) = address(name) {
            <a {class} {href} target="_blank" rel="noopener">{ label }</a>
        }
    }
}
