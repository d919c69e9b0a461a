//! A system's simplifications and sources.

use crate::tag::{div, tag, words};
use playground_core::protocol::Source;
use playground_core::registry::Entry;
use yew::Html;

/// Draws both lists, each under its heading.
pub(crate) fn draw(entry: &Entry) -> Html {
    let simplifications = (!entry.simplifications().is_empty()).then(|| {
        let items = entry.simplifications().iter().map(|text| words("li", *text).done());
        div("section", "simplifications").put(words("h2", "Simplifications")).put(tag("ul").all(items))
    });
    let sources = tag("ul").all(entry.meta.sources.iter().map(source));
    let sources = div("section", "sources").put(words("h2", "Sources")).put(sources);
    div("div", "about").put_if(simplifications).put(sources).done()
}

/// The same, folded, for the margin.
pub(crate) fn folded(entry: &Entry) -> Html {
    div("details", "about-fold").put(words("summary", "Simplifications and sources")).put(draw(entry)).done()
}

fn source(source: &Source) -> Html {
    if source.url.is_empty() {
        return words("li", source.title).done();
    }
    let link = tag("a").set("href", source.url).set("target", "_blank").set("rel", "noopener noreferrer");
    tag("li").put(link.text(source.title)).done()
}
