//! The catalogue: the systems in this build, grouped as in a course, and a search for systems, lessons and scenarios.

mod descriptions;
mod search;
mod thumbnails;

use super::course::{BuiltInLesson, lesson_list};
use crate::components::panel::ToolPanel;
use crate::navigation::{fragment, location};
use crate::playback::tour;
use crate::state::{DialogKind, LayoutAction, RunAction, use_dispatcher, use_drafts};
use crate::ui::storage::Storage;
use crate::ui::{Icon, IconImage};
use descriptions::{Description, Scenario};
use playground_course::address::{LIVE_NAME, TOUR_NAME};
use search::Query;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The id of the root element.
const PANEL_ID: &str = "catalogue";
/// The id of the search field, and the name of its draft.
const SEARCH_ID: &str = "catalogue-search";
/// The name of the draft that holds the search. Drafts are stored under this name, so it must not change.
const SEARCH_DRAFT: &str = "shelf-search";

/// The slugs of the best-known systems, which the catalogue lists first, in their own section.
const FEATURED: [&str; 4] = ["raft", "paxos", "pbft", "quorum"];
/// The catalogue's sections after [`FEATURED`], as `(heading, protocol groups)`. The last section lists all remaining groups.
const SECTIONS: [(&str, &[&str]); 7] = [
    ("Time and order", &["Time"]),
    ("Failures and overload", &["Failures", "Overload"]),
    ("Replication and consistency", &["Replication"]),
    ("Coordination and transactions", &["Coordination"]),
    ("More on consensus", &["Consensus"]),
    ("Storage and computing at scale", &["Scale"]),
    ("Examples for protocol authors", &[]),
];

/// The most keywords on a card.
const KEYWORDS_MAX: usize = 3;
/// The most scenarios that a search lists.
const SCENARIOS_MAX: usize = 12;

const NO_MATCH: &str =
    "No system or scenario matches. Try fewer words, or a term such as “quorum” or “vector clock”.";
const NO_STORAGE: &str =
    "This browser blocks storage, so the tours that you finish are not marked. Links still work.";

/// The content of the catalogue dialog.
#[component]
pub fn Catalogue() -> Html {
    let (dispatcher, drafts) = (use_dispatcher(), use_drafts());
    let search = use_state(|| drafts.get(SEARCH_DRAFT));
    use_effect_with((), |()| thumbnails::load());
    let oninput = {
        let (drafts, set_search) = (drafts.clone(), search.setter());
        move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            drafts.set(SEARCH_DRAFT, &text);
            set_search.set(text);
        }
    };
    let on_search_site = {
        let drafts = drafts.clone();
        dispatcher.reform(move |_: MouseEvent| {
            drafts.save_setting(super::search::FIELD, &drafts.get(SEARCH_DRAFT));
            LayoutAction::OpenDialog(DialogKind::Search)
        })
    };
    let on_open = {
        let dispatcher = dispatcher.clone();
        Callback::from(move |fragment: String| {
            drafts.set(SEARCH_DRAFT, "");
            dispatcher.send(RunAction::OpenFragment(fragment));
        })
    };
    let query = Query::parse(&search);
    let (sections, scenarios) = match &query {
        Some(query) => (vec![("Systems", query.systems())], query.scenarios()),
        None => (course_sections(), Vec::new()),
    };
    let lessons = query
        .as_ref()
        .filter(|_| location::site_of_saved_file().is_none())
        .map(Query::lessons)
        .unwrap_or_default();
    let sections: Vec<_> =
        sections.into_iter().filter(|(_, descriptions)| !descriptions.is_empty()).collect();
    html! {
        <ToolPanel id={PANEL_ID} class="catalogue" label="All systems">
            <div class="catalogue-find">
                <input
                    type="search"
                    id={SEARCH_ID}
                    data-draft={SEARCH_DRAFT}
                    placeholder="Search: vector clock, 2PC, split brain, etcd"
                    aria-label="Search systems, lessons and scenarios"
                    value={(*search).clone()}
                    {oninput}
                />
                <button type="button" class="button" onclick={dispatcher.callback(LayoutAction::OpenDialog(DialogKind::Course))}>
                    <IconImage icon={Icon::Course} />{ "Take the course" }
                </button>
                <a class="button" href={format!("#{}", fragment::EDITOR)}>{ "Your program" }</a>
            </div>
            <div class="fine" role="status">
                if sections.is_empty() && lessons.is_empty() && scenarios.is_empty() {
                    <p>{ NO_MATCH }</p>
                    <button type="button" class="button primary" onclick={on_search_site}>{ "Search the site" }</button>
                }
                if !Storage::Local.is_available() {
                    <p>{ NO_STORAGE }</p>
                }
            </div>
            for (heading, descriptions) in &sections {
                <section>
                    <h3>{ *heading }</h3>
                    <ul class="cards">{ for descriptions.iter().map(|description| card(description, query.as_ref(), &on_open)) }</ul>
                </section>
            }
            if !lessons.is_empty() {
                <section>
                    <h3>{ "Lessons" }</h3>
                    { lesson_list(&Vec::from_iter(lessons.iter().map(|index| &BuiltInLesson::all()[*index])), &dispatcher) }
                </section>
            }
            if !scenarios.is_empty() {
                { scenario_results(&scenarios, &on_open) }
            }
        </ToolPanel>
    }
}

/// Returns the included protocols under their headings.
fn course_sections() -> Vec<(&'static str, Vec<&'static Description>)> {
    let mut sections: Vec<_> = SECTIONS.iter().map(|(heading, _)| (*heading, Vec::new())).collect();
    for description in Description::all().iter().filter(|own| !FEATURED.contains(&own.slug.as_str())) {
        let index = SECTIONS.iter().position(|(_, groups)| groups.contains(&description.group.as_str()));
        sections[index.unwrap_or(SECTIONS.len() - 1)].1.push(description);
    }
    sections.insert(0, ("Start here", FEATURED.into_iter().filter_map(Description::find).collect()));
    sections
}

/// Renders the button that opens a protocol's live cluster, and a button for its tour if it has one.
fn card(description: &Description, query: Option<&Query>, on_open: &Callback<String>) -> Html {
    let open = |name: &str| {
        let fragment = format!("#{}/{name}", description.slug);
        on_open.reform(move |_| fragment.clone())
    };
    let tour_label = if tour::was_finished(&description.slug) { "Guided tour ✓" } else { "Guided tour" };
    html! {
        <li key={description.slug.as_str()}>
            <button type="button" class="card" onclick={open(LIVE_NAME)}>
                { thumbnails::thumbnail(&description.slug) }
                <b>{ &description.title }</b>
                <span class="card-question">{ &description.question }</span>
                <span>{ problem(description) }</span>
                <small class="card-foot">{ shown_keywords(description, query).join(" · ") }</small>
            </button>
            if description.has_tour {
                <button type="button" class="quiet card-tour" aria-label={format!("{tour_label}: {}", description.title)}
                    onclick={open(TOUR_NAME)}>
                    { tour_label }
                </button>
            }
        </li>
    }
}

/// Returns the keywords for a card, without those that its title contains. Those that match the query come first.
fn shown_keywords(description: &Description, query: Option<&Query>) -> Vec<String> {
    let title = description.title.to_lowercase();
    let mut keywords = description.keywords.clone();
    keywords.retain(|keyword| !title.contains(&keyword.to_lowercase()));
    keywords.sort_by_key(|keyword| !query.is_some_and(|query| query.matches(keyword)));
    keywords.truncate(KEYWORDS_MAX);
    keywords
}

/// Returns the problem that a system is about: `The problem: two servers take orders at once`.
///
/// The example protocol for authors is about none and gets no prefix.
fn problem(description: &Description) -> String {
    match description.without.split_at_checked(1) {
        Some((first, rest)) if !description.is_example() => {
            format!("The problem: {}{rest}", first.to_lowercase())
        }
        _ => description.without.to_owned(),
    }
}

/// Renders links to the best of the scenarios that a search has found.
fn scenario_results(found: &[(&Description, &Scenario)], on_open: &Callback<String>) -> Html {
    let link = |(description, scenario): &(&Description, &Scenario)| {
        let href = format!("#{}/{}", description.slug, scenario.id);
        let (fragment, on_open) = (href.clone(), on_open.clone());
        let onclick = move |event: MouseEvent| {
            // With a modifier key the browser opens the link in another tab or window.
            if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
                event.prevent_default();
                on_open.emit(fragment.clone());
            }
        };
        html! {
            <li>
                <a {href} {onclick}>{ format!("{} · {}", description.title, scenario.title) }</a>
                <p class="fine">{ &scenario.caption }</p>
            </li>
        }
    };
    html! {
        <section>
            <h3>{ "Scenarios" }</h3>
            <ul class="catalogue-scenarios">{ for found.iter().take(SCENARIOS_MAX).map(link) }</ul>
            if found.len() > SCENARIOS_MAX {
                <p class="fine">{ format!("Showing {SCENARIOS_MAX} of {}. Add a word to narrow the search.", found.len()) }</p>
            }
        </section>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_heading_has_systems_and_only_the_example_is_under_the_last() {
        let sections = course_sections();
        assert!(sections.iter().all(|(_, descriptions)| !descriptions.is_empty()));
        let slugs = |index: usize| {
            sections[index].1.iter().map(|description| description.slug.as_str()).collect::<Vec<_>>()
        };
        assert_eq!(slugs(0), ["raft", "paxos", "pbft", "quorum"]);
        assert_eq!(slugs(1), ["clocks", "clock-sync", "snapshot", "broadcast"]);
        assert_eq!(slugs(sections.len() - 1), ["ping-pong"]);
    }
}
