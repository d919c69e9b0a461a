//! Passing a run on: a link, and code for a page that embeds it. Both open at the present step.

use super::history::save::copy;
use crate::dom;
use crate::tag::{Tag, button, div, tag};
use yew::prelude::*;

/// The links of an address, each with a button that copies it and a field to copy from where the browser forbids that.
pub(super) fn draw(address: &str) -> Vec<Html> {
    let code = embed_code(address, &title());
    let copies = |text: &str, what: &'static str| {
        let text = text.to_owned();
        Callback::from(move |_: MouseEvent| copy(text.clone(), what))
    };
    let (on_link, on_code) = (copies(address, "link"), copies(&code, "embed code"));
    let label = |id: &'static str, text: &'static str| tag("label").set("for", id).text(text);
    let field = |field: Tag, id, text: String| {
        field.set("id", id).set("readonly", "").value(text.into()).select_all().done()
    };
    let length = format!("{} characters.", address.chars().count());
    let link = field(tag("input"), "share-link", address.to_owned());
    let area = field(tag("textarea").set("rows", "4"), "share-code", code);
    vec![
        label("share-link", "Link").key(10).done(),
        div("div", "field").key(11).put(link).put(button("press primary", on_link).text("Copy link")).done(),
        label("share-code", "Code for a page that embeds it").key(12).done(),
        div("div", "field").key(13).put(area).put(button("press", on_code).text("Copy embed code")).done(),
        div("p", "fine")
            .key(14)
            .text("The whole run is in the link, after “#”: nothing is stored anywhere, and no server sees it. ")
            .text(length)
            .done(),
    ]
}

/// The name of the run: the title of the page without its last part.
fn title() -> String {
    let title = dom::document().title();
    title.rsplit_once(" – ").map_or(title.clone(), |(run, _)| run.to_owned())
}

/// The code of a frame that shows an address.
fn embed_code(address: &str, title: &str) -> String {
    let source = address.replacen('#', "?embed=1#", 1);
    let (source, title) = (escape(&source), escape(title));
    format!(
        "<iframe src=\"{source}\" title=\"{title}\" width=\"100%\" height=\"560\" \
         style=\"border:0\" loading=\"lazy\" allow=\"clipboard-write\"></iframe>"
    )
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn embed_code_is_safe_inside_its_quotes() {
        let code = embed_code("https://a.b/#v1.x@3", "A \"run\" <b>");
        assert!(code.contains("src=\"https://a.b/?embed=1#v1.x@3\""), "{code}");
        assert!(code.contains("title=\"A &quot;run&quot; &lt;b>\""), "{code}");
        assert!(code.contains("style=\"border:0\""), "a browser draws a border of its own: {code}");
    }
}
