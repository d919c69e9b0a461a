//! The links between a system and its lessons, challenges, labs, real failures and exercises.

use crate::components::course::BuiltInLesson;
use crate::components::manual;
use crate::navigation::location;
use crate::playback::params::value_of;
use crate::protocols::Listing;
use crate::state::{Dispatcher, RunAction, RunState};
use crate::ui::{Fold, menu_item};
use playground_exercise::{Kind, Link};
use yew::prelude::*;

/// Renders a collapsible section with links to the lessons, labs and manual page about the system `slug`.
pub(super) fn lessons_of_system(slug: &str, dispatcher: &Dispatcher) -> Html {
    let lessons = BuiltInLesson::all().iter().filter(|own| own.systems().any(|listing| listing.slug == slug));
    let item = |lesson: &BuiltInLesson| {
        let label = format!("{}: {}", lesson.kind().name(), lesson.short_title());
        menu_item(&label, "", dispatcher.callback(RunAction::FetchLesson(lesson.address())))
    };
    html! {
        if Listing::find(slug).is_some_and(|listing| !listing.is_example()) && location::site_of_saved_file().is_none() {
            <Fold title="In the course and the manual">
                <div class="related">
                    { for lessons.map(item) }
                    // The exercise about a system has that system's slug as its id.
                    if let Ok(kind) = Kind::named(slug) {
                        { exercise_link(&format!("Your exercise: {}", kind.title()), "item", kind, None) }
                    }
                    { manual::system_link(slug, "Manual: guarantees, scenarios and parameters", "item") }
                </div>
            </Fold>
        }
    }
}

/// Renders a menu item for each system that the current built-in lesson or lab covers. Each item opens its system.
pub(super) fn systems_of_lesson(run: &RunState, dispatcher: &Dispatcher) -> Html {
    let address = run
        .shown_lab()
        .map(|state| &state.origin.address)
        .or(run.shown_lesson().map(|state| &state.origin.address));
    let lesson = BuiltInLesson::all().iter().find(|own| address == Some(&Some(own.address())));
    let item = |listing: &Listing| {
        let open = RunAction::OpenFragment(format!("#{}", listing.slug));
        menu_item(&format!("System: {}", listing.title), "", dispatcher.callback(open))
    };
    lesson.into_iter().flat_map(BuiltInLesson::systems).map(item).collect()
}

/// Renders the link from a system's picture to an exercise, for the systems that have one there.
pub(super) fn exercise_button(run: &RunState) -> Html {
    let meta = run.entry.meta;
    match meta.slug {
        "clocks" => exercise_link("Draw a diagram, or practise clocks", "button", Kind::Diagram, None),
        "quorum" => {
            let sizes = meta.params.iter().filter(|spec| meta.switches.contains(&spec.id));
            let lines =
                sizes.map(|spec| format!("{} = {}\n", spec.id.to_uppercase(), value_of(spec, &run.recipe)));
            exercise_link(
                "Availability",
                "button",
                Kind::Quorums,
                Some(String::from_iter(lines) + "up 99%\n"),
            )
        }
        _ => Html::default(),
    }
}

fn exercise_link(label: &str, class: &'static str, kind: Kind, text: Option<String>) -> Html {
    let href = Link::new(kind, text, false).fragment().map(|fragment| format!("#{fragment}"));
    html! { <a {class} {href}>{ label }</a> }
}
