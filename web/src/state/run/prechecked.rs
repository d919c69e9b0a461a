//! Loads the result of a built-in lesson's check, which the site includes. It saves the downloads of the worker and the decoder.

use crate::navigation::lesson::short_address;
use crate::protocols::Listing;
use crate::ui::{dom, file};
use crate::worker::messages::unpack;
use js_sys::Uint8Array;
use playground_course::lesson::{Lesson, Prechecked};
use wasm_bindgen_futures::JsFuture;

/// Starts downloading the precomputed check result for the lesson at `address`. Yields `None` if it is not built in, or the download fails.
pub(super) fn download(address: &str) -> impl Future<Output = Option<Prechecked>> + use<> {
    let request = address_of_file(address).map(|address| file::download(&address));
    async move {
        let response = request?.await.ok()?;
        let buffer = JsFuture::from(response.array_buffer().ok().filter(|_| response.ok())?).await.ok()?;
        unpack(&Uint8Array::new(&buffer).to_vec())
    }
}

/// Returns the Markdown and the lesson, if `prechecked` was made from exactly these bytes and this build has all its protocols.
pub(super) fn open(prechecked: Prechecked, bytes: &[u8]) -> Option<(&str, Lesson)> {
    let markdown = str::from_utf8(bytes).ok()?;
    let lesson = prechecked.into_lesson(markdown)?;
    let has_systems = lesson.systems().all(|slug| Listing::find(slug).is_some());
    has_systems.then_some((markdown, lesson))
}

fn address_of_file(address: &str) -> Option<String> {
    let address = short_address(address)?;
    let name = address.strip_prefix("course/")?.strip_suffix(".md")?;
    let meta = dom::document().query_selector("meta[name=prechecked-folder]").ok()??;
    Some(format!("{}{name}.bin", meta.get_attribute("content")?))
}
