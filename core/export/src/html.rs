//! The HTML that embeds a run in another page: the `<quorum-playground>` tag, and the still picture inside the tag.

use crate::Size;
use base64ct::{Base64, Encoding};
pub use playground_scene::stage::compact::story;

/// Returns the tag with these attributes. `still` is an export in [`Format::Html`](crate::Format::Html), or empty.
///
/// Markdown keeps a tag whole only if its start has a line of its own, and no line within is blank.
pub fn element<'a>(attributes: impl IntoIterator<Item = (&'a str, &'a str)>, still: &str) -> String {
    let attributes: String =
        attributes.into_iter().map(|(name, value)| format!(" {name}=\"{}\"", escape(value))).collect();
    let content = if still.is_empty() { String::new() } else { format!("\n{still}\n") };
    format!("<quorum-playground{attributes}>{content}</quorum-playground>")
}

/// Escapes an attribute's value, so that it is also safe inside a Python string.
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('"', "&quot;")
        .replace('<', "&lt;")
        .replace('\'', "&#39;")
        .replace('\\', "&#92;")
        .replace(char::is_control, " ")
}

/// Returns an `<img>` element that holds an SVG file.
pub(crate) fn image(svg: &[u8], Size { width, height }: Size, alternative: &str) -> String {
    format!(
        "<img alt=\"{}\" width=\"{width}\" height=\"{height}\" style=\"max-width:100%;height:auto\" src=\"data:image/svg+xml;base64,{}\">",
        escape(alternative),
        Base64::encode_string(svg)
    )
}
