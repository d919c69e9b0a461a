//! The root component.

use crate::components::course::BuiltInLesson;
use crate::components::page::Page;
use crate::components::question::QuestionProvider;
use crate::components::tools::{ToolStates, program};
use crate::navigation::embed::{self, PageMessage};
use crate::navigation::query::Query;
use crate::navigation::{Downloads, fragment, lesson, location};
use crate::protocols::{self, Listing};
use crate::state::StateProvider;
use playground_program::catalogue::is_built_in_program;
use yew::prelude::*;

/// Renders the page. The systems must have been [listed](crate::protocols::Listing::install).
pub fn start() {
    crate::ui::panic::install_hook();
    let root = crate::ui::dom::by_id("page").expect("index.html has an element with the id `page`");
    if fragment::slug(&location::fragment()).is_some_and(|slug| protocols::is_user_program(&slug)) {
        program::add_stored_sources();
    }
    wasm_bindgen_futures::spawn_local(async {
        match fetch_for_address().await {
            Ok(()) => drop(yew::Renderer::<App>::with_root(root).render()),
            Err(failed) => show_load_failure(&failed),
        }
    });
}

/// Downloads what the address needs, also if the user changes the address meanwhile. The error holds the downloads that have failed.
async fn fetch_for_address() -> Result<(), Downloads> {
    loop {
        let downloads = Downloads::of_first_address(default_protocol());
        let has_succeeded = downloads.fetch().await;
        if downloads == Downloads::of_first_address(default_protocol()) {
            return if has_succeeded { Ok(()) } else { Err(downloads) };
        }
    }
}

/// Returns the protocol to open if the address names no run. A built-in lesson hides that run, so it gets the lesson's own protocol
/// or else the smallest one, which saves a download.
fn default_protocol() -> &'static Listing {
    let address =
        Query::parse(&location::query()).0.lesson.and_then(|address| lesson::short_address(&address));
    let lesson = BuiltInLesson::all().iter().find(|own| address == Some(own.address()));
    let hidden = lesson.and_then(|lesson| {
        let own = lesson.systems().find(|listing| !is_built_in_program(listing.slug));
        own.or(Listing::all().iter().find(|listing| listing.is_example()))
    });
    hidden.unwrap_or(Listing::first())
}

/// Shows the load-failure panel in `index.html`, which offers a retry.
/// If the app were started instead, it would treat the link as invalid and open another run.
fn show_load_failure(downloads: &Downloads) {
    embed::post(&PageMessage::error(downloads.failure_text()));
    if let Some(body) = crate::ui::dom::document().body() {
        _ = body.set_attribute("data-cause", "part");
        _ = body.set_attribute("data-state", "no-load");
    }
}

/// The whole page, opened at the address in the address bar.
#[component]
pub fn App() -> Html {
    html! {
        <StateProvider>
            <ToolStates>
                <QuestionProvider><Page /></QuestionProvider>
            </ToolStates>
        </StateProvider>
    }
}
