//! Writes the code that embeds a run in a page, a slide or a notebook.

use playground_export::html::{self, escape};

/// The script that gives each frame of the site the height that it asks for.
const SIZING_LISTENER: &str = r#"<script>
  addEventListener("message", ({ source, data }) => {
    if (data?.source !== "quorum-playground" || data.type !== "resize") return;
    for (const frame of document.querySelectorAll("iframe")) if (frame.contentWindow === source) frame.height = data.height;
  });
</script>"#;

/// Where the code goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum Format {
    /// An `<iframe>` of a fixed height. It works where scripts are removed.
    Frame,
    /// An `<iframe>` with [`SIZING_LISTENER`].
    SizedFrame,
    /// The `<quorum-playground>` element with its script.
    #[default]
    Element,
    /// A slide of reveal.js with that element.
    Slide,
    /// A Python cell that displays that element.
    Jupyter,
}

impl Format {
    /// All formats with their labels, in the order of the list.
    pub(super) const ALL: [(Self, &str); 5] = [
        (Self::Frame, "iframe"),
        (Self::SizedFrame, "iframe that sizes itself"),
        (Self::Element, "<quorum-playground> element"),
        (Self::Slide, "reveal.js slide"),
        (Self::Jupyter, "Jupyter cell"),
    ];

    /// Returns whether the code has a `<quorum-playground>` element.
    pub(super) fn has_element(self) -> bool {
        !matches!(self, Self::Frame | Self::SizedFrame)
    }

    /// Returns a sentence on where to paste the code.
    pub(super) fn advice(self) -> &'static str {
        match self {
            Self::Frame => "For learning platforms and other pages that allow no scripts.",
            Self::SizedFrame => "One copy of the script sizes all frames of a page.",
            Self::Element => {
                "For your own pages. It follows their theme, and loads when it is scrolled into view."
            }
            Self::Slide => {
                "Paste it among your slides. A clicker steps through the run, and then goes to the next slide."
            }
            Self::Jupyter => "Paste it into a Python cell, and run the cell.",
        }
    }
}

/// A format with its options. An empty text stands for the parameter's default.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct Snippet {
    /// Where the code goes.
    pub format: Format,
    /// The value of `controls`.
    pub controls: String,
    /// The value of `panel`.
    pub panel: String,
    /// The value of `theme`.
    pub theme: String,
    /// Whether the run plays by itself.
    pub autoplay: bool,
    /// Whether the engine waits for a click.
    pub loads_on_click: bool,
    /// Whether an element holds the still picture of its run.
    pub has_still: bool,
}

impl Snippet {
    /// Returns the code for a run. `url` is its address in the full page, which may have a query.
    /// `still` is the HTML of its still picture, or empty.
    pub(super) fn code(&self, url: &str, title: &str, still: &str) -> String {
        match self.format {
            Format::Frame => self.frame(url, title),
            Format::SizedFrame => format!("{}\n{SIZING_LISTENER}", self.frame(url, title)),
            Format::Element => self.element(url, title, still),
            Format::Slide => {
                format!("<section>\n  {}\n</section>", self.element(url, title, still).replace('\n', "\n  "))
            }
            Format::Jupyter => {
                format!("from IPython.display import HTML\nHTML('''{}''')", self.element(url, title, still))
            }
        }
    }

    /// Returns the parameters that differ from their defaults.
    fn parameters(&self) -> impl Iterator<Item = (&str, &str)> {
        let autoplay = match (self.autoplay, self.format) {
            (true, _) => "1",
            // A slide would play when it is shown.
            (false, Format::Slide) => "0",
            (false, _) => "",
        };
        let load = if self.loads_on_click { "click" } else { "" };
        let all = [
            ("controls", self.controls.as_str()),
            ("panel", self.panel.as_str()),
            ("theme", self.theme.as_str()),
            ("autoplay", autoplay),
            ("load", load),
        ];
        all.into_iter().filter(|(_, value)| !value.is_empty())
    }

    fn frame(&self, url: &str, title: &str) -> String {
        let (page, query, fragment) = split(url);
        let options = self.parameters().map(|(name, value)| format!("{name}={value}"));
        let pairs: Vec<String> =
            ["embed=1".into()].into_iter().chain(options).chain(query.map(Into::into)).collect();
        let source = escape(&format!("{page}?{}#{fragment}", pairs.join("&")));
        format!(
            "<iframe src=\"{source}\" title=\"{}\" width=\"100%\" height=\"560\" \
             style=\"border:0\" loading=\"lazy\" allow=\"clipboard-write\"></iframe>",
            escape(title)
        )
    }

    fn element(&self, url: &str, title: &str, still: &str) -> String {
        let (page, query, fragment) = split(url);
        let site = escape(page.rsplit_once('/').map_or(page, |(folder, _)| folder));
        // The element reads a question or a lesson from the query of a whole URL.
        let link = if query.is_some() { url } else { fragment };
        let tag =
            html::element([("link", link), ("label", title)].into_iter().chain(self.parameters()), still);
        // Without `defer`, the element has its height when the page is first painted.
        format!("<script src=\"{site}/element/quorum-playground.js\"></script>\n{tag}")
    }
}

/// Splits an address into the page, the query and the fragment.
fn split(url: &str) -> (&str, Option<&str>, &str) {
    let (rest, fragment) = url.split_once('#').unwrap_or((url, ""));
    let (page, query) = rest.split_once('?').map_or((rest, None), |(page, query)| (page, Some(query)));
    (page, query, fragment)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn code(format: Format, url: &str) -> String {
        Snippet { format, theme: "dark".into(), ..Snippet::default() }.code(url, "A \"run\" <b>'''", "")
    }

    #[test]
    fn a_title_stays_inside_its_quotes() {
        for (format, _) in Format::ALL {
            let code = code(format, "https://a.b/#v1.x@3");
            assert!(code.contains("=\"A &quot;run&quot; &lt;b>&#39;&#39;&#39;\""), "{code}");
        }
    }

    #[test]
    fn a_frame_keeps_the_query_after_its_options() {
        let code = code(Format::Frame, "https://a.b/?question=Why%3F#v1.x@3");
        assert!(
            code.contains("src=\"https://a.b/?embed=1&amp;theme=dark&amp;question=Why%3F#v1.x@3\""),
            "{code}"
        );
        assert!(code.contains("style=\"border:0\""), "a browser draws a border of its own: {code}");
    }

    #[test]
    fn a_slide_waits_for_the_presenter_and_keeps_the_query() {
        let code = code(Format::Slide, "https://a.b/c/index.html?lesson=d/e.md#v1.x@3");
        assert!(code.contains("src=\"https://a.b/c/element/quorum-playground.js\""), "{code}");
        assert!(code.contains("link=\"https://a.b/c/index.html?lesson=d/e.md#v1.x@3\""), "{code}");
        assert!(code.contains("theme=\"dark\" autoplay=\"0\">"), "{code}");
    }
}
