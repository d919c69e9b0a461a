//! Reads and writes the address bar.

use super::entry;
use crate::ui::dom;
use web_sys::{PerformanceNavigation, Url};

/// The parameters that make up a question.
const QUESTION_PARAMETERS: [&str; 3] = ["question", "goal", "since"];

/// Returns the address that links start with: the page's own, without query and fragment.
///
/// A single-file export names its site in `<meta name="site">`, since a link to a file is of no use to anybody else.
pub fn base_url() -> String {
    site_of_saved_file().unwrap_or_else(|| {
        let location = dom::window().location();
        format!("{}{}", location.origin().unwrap_or_default(), location.pathname().unwrap_or_default())
    })
}

/// Returns the address of the site from which this page was saved as one HTML file; `None` on the site itself.
pub fn site_of_saved_file() -> Option<String> {
    dom::document().query_selector("meta[name=site]").ok()??.get_attribute("content")
}

/// Returns the question of the current address as `?question=…&goal=…&since=…`; empty if it has none.
pub fn question_query() -> String {
    question_of(&query())
}

fn question_of(query: &str) -> String {
    let pairs: Vec<&str> = query.split('&').filter(|pair| is_of_question(pair)).collect();
    if pairs.iter().all(|pair| pair.starts_with("since=")) { String::new() } else { join_query(pairs) }
}

/// Replaces the question of the current address by the result of an earlier [`question_query`]. A sandboxed frame may refuse.
pub fn set_question_query(question: &str) {
    if question_query() == question {
        return;
    }
    let query = query();
    let others = query.split('&').filter(|pair| !is_of_question(pair));
    replace_query(&join_query(others.chain([question.trim_start_matches('?')])));
}

/// Removes `ask` from the current address, so that the question does not follow the user to another system.
pub fn remove_ask_parameter() {
    replace_query(&join_query(query().split('&').filter(|pair| !pair.starts_with("ask="))));
}

/// Joins `name=value` pairs into a query that starts with `?`. Skips empty pairs, and returns an empty text if no pair is left.
pub(super) fn join_query<'a>(pairs: impl IntoIterator<Item = &'a str>) -> String {
    let pairs: Vec<&str> = pairs.into_iter().filter(|pair| !pair.is_empty()).collect();
    if pairs.is_empty() { String::new() } else { format!("?{}", pairs.join("&")) }
}

/// Replaces the query of the current address by a result of [`join_query`]. A sandboxed frame may refuse.
pub(super) fn replace_query(query: &str) {
    replace(query, &fragment());
}

/// Replaces the fragment of the current address. A sandboxed frame may refuse.
pub fn replace_fragment(fragment: &str) {
    replace(&dom::window().location().search().unwrap_or_default(), fragment);
}

/// Goes to a fragment as a link does, so that Back leads to the present address.
pub fn go_to_fragment(fragment: &str) {
    let _ = dom::window().location().set_hash(fragment);
}

fn replace(query: &str, fragment: &str) {
    let Ok(history) = dom::window().history() else { return };
    let url = format!("{}{query}#{fragment}", dom::window().location().pathname().unwrap_or_default());
    let _ = history.state().and_then(|state| history.replace_state_with_url(&state, "", Some(&url)));
}

fn is_of_question(pair: &str) -> bool {
    pair.split_once('=').is_some_and(|(name, _)| QUESTION_PARAMETERS.contains(&name))
}

/// Returns the query, without its `?`.
pub fn query() -> String {
    dom::window().location().search().unwrap_or_default().trim_start_matches('?').into()
}

/// Returns the fragment, without its `#`.
pub fn fragment() -> String {
    dom::window().location().hash().unwrap_or_default().trim_start_matches('#').into()
}

/// Returns whether the page was loaded by a reload.
pub fn is_reload() -> bool {
    let performance = dom::window().performance();
    performance
        .is_some_and(|performance| performance.navigation().type_() == PerformanceNavigation::TYPE_RELOAD)
}

/// Writes a run's id and fragment to a new history entry or the current one. A sandboxed frame may refuse.
///
/// `step` is removed from the query, because it applied only to the run with which the page opened.
pub(super) fn write_entry(id: u32, fragment: &str, is_new: bool) {
    let Ok(history) = dom::window().history() else { return };
    // `URLSearchParams` would encode the other parameters differently from how their author wrote them.
    let query = join_query(query().split('&').filter(|pair| !pair.starts_with("step=")));
    let mark = if fragment.is_empty() { "" } else { "#" };
    let url = format!("{}{query}{mark}{fragment}", dom::window().location().pathname().unwrap_or_default());
    let state = entry::state_with_id(id);
    let is_pushed = is_new && history.push_state_with_url(&state, "", Some(&url)).is_ok();
    if !is_pushed {
        let _ = history.replace_state_with_url(&state, "", Some(&url));
    }
}

/// Adds a history entry that equals the current entry. Does nothing in a frame, which shares its host's history.
pub fn duplicate_entry() {
    let window = dom::window();
    let is_top = window.parent().is_ok_and(|parent| parent.as_ref() == Some(&window));
    if let Some(history) = window.history().ok().filter(|_| is_top) {
        let _ = history.state().and_then(|state| history.push_state(&state, ""));
    }
}

/// Goes back in the browser's history, and returns whether that was allowed.
pub(super) fn go_back() -> bool {
    dom::window().history().is_ok_and(|history| history.back().is_ok())
}

/// Returns whether links to this site open only on this machine.
pub fn is_local_site() -> bool {
    Url::new(&base_url()).is_ok_and(|url| is_loopback(&url.hostname()))
}

/// Returns whether a host name, as normalised by the browser, means the device that looks the name up.
fn is_loopback(host: &str) -> bool {
    let host = host.trim_end_matches('.');
    let is_ipv4 = host.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    matches!(host, "localhost" | "0.0.0.0" | "[::1]" | "[::]")
        || host.ends_with(".localhost")
        || (is_ipv4 && host.starts_with("127."))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_names_of_the_device_itself_are_loopback() {
        for host in ["localhost", "localhost.", "a.localhost", "127.0.0.1", "127.9.8.7", "[::1]", "0.0.0.0"] {
            assert!(is_loopback(host), "{host}");
        }
        for host in
            ["example.org", "127.example.org", "localhost.example.org", "192.0.2.127", "[2001:db8::1]"]
        {
            assert!(!is_loopback(host), "{host}");
        }
    }

    #[test]
    fn only_the_parameters_of_a_question_are_kept() {
        let query = "embed=1&question=Why%3F&theme=dark&goal=violation&since=4";
        assert_eq!(question_of(query), "?question=Why%3F&goal=violation&since=4");
        assert_eq!(["", "embed=1", "since=4"].map(question_of), ["", "", ""]);
    }
}
