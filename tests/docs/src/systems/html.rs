//! The parts of a system's page that Markdown cannot express.

use playground_core::protocol::Meta;

use super::SITE;

const THUMBNAILS: &str = include_str!("../../../../static/catalogue/thumbnails.svg");

/// Returns HTML that shows a system's thumbnail as inline SVG, which, unlike an `<img>`, follows the page's colour theme.
pub(super) fn figure(meta: &Meta) -> String {
    let (id, title) = (format!("thumbnail-{}", meta.slug), escape(meta.title));
    let (_, rest) = THUMBNAILS.split_once(&format!(r#"id="{id}" "#)).expect("every system has a thumbnail");
    let view_box = rest.split('>').next().unwrap();
    format!(
        r#"<div><svg class="system-figure" {view_box} role="img" aria-label="{title}: one moment of a run">
<use href="{SITE}catalogue/thumbnails.svg#{id}"></use></svg></div>"#
    )
}

/// Returns the HTML of a scenario: a title that expands to show the caption and the run.
pub(super) fn scenario(address: &str, title: &str, caption: &str) -> String {
    let [title, caption] = [title, caption].map(escape);
    format!(
        r#"<details class="scenario"><summary>{title}</summary>
<p>{caption} <a href="{SITE}index.html#{address}"><code>#{address}</code></a></p>
<quorum-playground scenario="{address}" autoplay></quorum-playground>
</details>"#
    )
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}
