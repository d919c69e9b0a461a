//! Lessons in addresses: `?lesson=`, hand-in links, fetching, and what a reload must remember.

use super::query::Query;
use super::{homework, location};
use crate::playback::lesson::{LessonState, Origin};
use crate::ui::dom;
use crate::ui::file::{download, read_bytes};
use crate::ui::storage::Storage;
use crate::ui::text::decode;
use playground_course::assignment;
use playground_course::hand_in::Answers;
use playground_course::lesson::{LESSON_BYTES_MAX, Lesson, Task};
use playground_course::vote::{self, Ballot};
use playground_engine::id::NodeId;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, Url};

/// The session storage key of the Markdown of an open lesson that has no address.
const MARKDOWN_KEY: &str = "lesson-markdown";
/// The session storage key that is set while the student has left the lesson for the main view.
const AWAY_KEY: &str = "lesson-away";
/// The largest file that is read. In UTF-16 a lesson takes up to twice its size, and a byte order mark.
const FILE_BYTES_MAX: usize = 2 * LESSON_BYTES_MAX + 2;
/// The most bytes of a query that a task's question may take.
const QUESTION_BYTES_MAX: usize = 2_000;

/// The error of [`fetch_text`] for HTML.
pub const IS_WEB_PAGE: &str =
    "is a web page, not a Markdown file. The server may show a login or error page in its place";

/// Resolves `address` to an absolute URL, which must have the same origin as this site.
///
/// # Errors
/// Fails if `address` is invalid or on another site. The message is meant to follow the address, as in "… is not a valid address".
pub fn resolve(address: &str) -> Result<Url, &'static str> {
    let base = location::base_url();
    let url = Url::new_with_base(address, &base).map_err(|_| "is not a valid address")?;
    let is_of_web = ["https:", "http:"].contains(&url.protocol().as_str());
    if is_of_web && Url::new(&base).is_ok_and(|base| base.origin() == url.origin()) {
        Ok(url)
    } else {
        Err("is not on this site. Download the file, and open it under Course")
    }
}

/// Returns the path of the page's folder, with its final slash.
pub fn site_folder() -> String {
    resolve(".").map_or_else(|_| "/".into(), |url| url.pathname())
}

/// Returns the value of `?lesson=` for an address of this site: relative to the page if it lies under the page's folder.
pub fn short_address(address: &str) -> Option<String> {
    let (url, folder) = (resolve(address).ok()?, site_folder());
    let path = url.pathname() + &url.search();
    Some(path.strip_prefix(&folder).filter(|rest| !rest.contains(':')).unwrap_or(&path).to_owned())
}

/// Fetches a text file of this site.
///
/// # Errors
/// The file cannot be read, or is not a lesson's kind of file. The message continues a sentence that begins with the address.
pub async fn fetch_text(url: &Url) -> Result<String, String> {
    text_of(&fetch_bytes(url).await?).await
}

/// The first half of [`fetch_text`], which needs no decoder.
///
/// # Errors
/// The file cannot be loaded, or is too large.
pub async fn fetch_bytes(url: &Url) -> Result<Vec<u8>, String> {
    // The content policy of a page that was saved as one file forbids every fetch.
    if location::site_of_saved_file().is_some() {
        return Err("is not part of this saved file. Open it on the site".into());
    }
    let offline = |_| "could not be loaded. Check your connection".to_owned();
    let response = download(&url.href()).await.map_err(offline)?;
    match response.status() {
        200..300 => {}
        404 => return Err("does not exist (HTTP 404). Check the address".into()),
        status => return Err(format!("could not be loaded: the server answered with HTTP {status}")),
    }
    let too_large = || format!("is larger than {} KiB, the limit for a lesson", LESSON_BYTES_MAX / 1024);
    let length = response.headers().get("content-length").ok().flatten();
    if length.and_then(|length| length.parse::<u64>().ok()).is_some_and(|bytes| bytes > FILE_BYTES_MAX as u64)
    {
        return Err(too_large());
    }
    let blob: Blob =
        JsFuture::from(response.blob().map_err(offline)?).await.map_err(offline)?.unchecked_into();
    if blob.size() > FILE_BYTES_MAX as f64 {
        return Err(too_large());
    }
    read_bytes(&blob).await.map_err(offline)
}

/// The second half of [`fetch_text`].
///
/// # Errors
/// The file is not text, or is a web page.
pub async fn text_of(bytes: &[u8]) -> Result<String, String> {
    let text = decode(bytes).await?;
    if is_html(&text) {
        return Err(IS_WEB_PAGE.into());
    }
    Ok(text)
}

/// Returns the Markdown of the lesson that a single-file export holds.
pub fn in_document() -> Option<String> {
    dom::document().query_selector("meta[name=lesson]").ok()??.get_attribute("content")
}

/// Returns the Markdown of the lesson without an address that was open before the page was reloaded.
pub fn markdown_before_reload() -> Option<String> {
    Storage::Session.get(MARKDOWN_KEY).filter(|_| location::is_reload())
}

/// Returns whether the student had left the lesson for the main view before the page was reloaded.
pub fn was_away_before_reload() -> bool {
    location::is_reload() && Storage::Session.get(AWAY_KEY).is_some()
}

/// Stores what a reload needs besides the address: the open lesson if it has no address, and whether the student has left it.
pub fn remember(origin: Option<&Origin>, is_away: bool) {
    Storage::Session.remove(MARKDOWN_KEY);
    Storage::Session.remove(AWAY_KEY);
    if let Some(origin) = origin.filter(|origin| origin.address.is_none()) {
        Storage::Session.set(MARKDOWN_KEY, &origin.markdown);
    }
    if is_away {
        Storage::Session.set(AWAY_KEY, "yes");
    }
}

/// Sets or removes `lesson` and `homework` in the address bar, and removes
/// `homework-id`, `page`, `vote`, `task`, `shared` and `student`. A sandboxed frame may refuse.
pub fn write_address(address: Option<&str>) {
    let (query, own) = (location::query(), address.map(homework::query_of));
    let is_kept = |pair: &&str| {
        !matches!(
            pair.split('=').next(),
            Some(
                "" | "lesson" | "homework" | "homework-id" | "page" | "vote" | "task" | "shared" | "student"
            )
        )
    };
    let pairs = own.as_deref().into_iter().chain(query.split('&').filter(is_kept));
    location::replace_query(&location::join_query(pairs));
}

/// Returns the index of the page that the address bar names, if any. The lesson may have no such page.
pub fn page_in_address() -> Option<usize> {
    Query::parse(&location::query()).0.page.map(|number| number - 1)
}

/// Names the page with this index in the address bar. A sandboxed frame may refuse.
pub fn write_page(page: usize) {
    if page_in_address() == Some(page) {
        return;
    }
    let query = location::query();
    let own = format!("page={}", page + 1);
    let others = query.split('&').filter(|pair| pair.split('=').next() != Some("page"));
    location::replace_query(&location::join_query(others.chain([own.as_str()])));
}

/// Returns the URL that opens the page with this index; `None` unless the lesson is a file on this site.
pub fn page_url(origin: &Origin, page: usize) -> Option<String> {
    Some(format!("{}&page={}", file_url(origin)?, page + 1))
}

/// Returns the URL of the site's vote page.
pub fn vote_page_url() -> String {
    let base = location::base_url();
    format!("{}/{}", base.rsplit_once('/').map_or(&*base, |(folder, _)| folder), vote::PAGE)
}

/// Replaces this page by the vote page, with all questions of `lesson`. This is how a link with `vote` in its query opens.
pub fn open_vote_page(lesson: &Lesson) {
    let query = location::query();
    let theme = location::join_query(query.split('&').filter(|pair| pair.starts_with("theme=")));
    let fragment = Ballot::of_lesson(lesson).whole_fragment(page_in_address());
    let _ = dom::window().location().replace(&format!("{}{theme}#{fragment}", vote_page_url()));
}

/// Returns the link that hands in the run of `fragment` as an answer to a task. `name_of` names the nodes of the task's run.
pub fn hand_in_url(
    state: &LessonState,
    task: &Task,
    fragment: &str,
    name_of: &dyn Fn(NodeId) -> String,
) -> String {
    let query = match &state.origin.address {
        Some(address) => format!("{}&task={}", homework::query_of(address), task.id),
        None => {
            let (question, goal) = (encoded_question(&task.question), encoded(&plain_goal(task, name_of)));
            format!("question={question}&goal={goal}&since={}", task.start.length)
        }
    };
    url_with_student(state, Some(query), fragment)
}

/// Like [`hand_in_url`], but the link presents the run as an attack for a friend to try.
pub fn shared_attack_url(
    state: &LessonState,
    task: &Task,
    fragment: &str,
    name_of: &dyn Fn(NodeId) -> String,
) -> String {
    hand_in_url(state, task, fragment, name_of).replacen('#', "&shared=1#", 1)
}

/// Returns the link that hands in all solved tasks, and the answers to the questions.
pub fn answers_url(state: &LessonState) -> String {
    let query = state.origin.address.as_deref().map(homework::query_of);
    url_with_student(state, query, &state.progress.answers(&state.lesson).to_fragment())
}

/// Returns the URL at which the student can resume the lesson, including the active task; `None` unless the lesson is a file on this site.
pub fn own_url(state: &LessonState) -> Option<String> {
    let task = state.active_task().map(|task| format!("&task={}", task.id)).unwrap_or_default();
    Some(file_url(&state.origin)? + &task)
}

/// Returns the URL that opens the lesson; `None` unless the lesson is a file on this site.
pub fn file_url(origin: &Origin) -> Option<String> {
    Some(format!("{}?{}", location::base_url(), homework::query_of(origin.file_address()?)))
}

/// Parses the current URL fragment as a student's answers to a lesson's tasks.
/// Returns `None` if it is another kind of link, and an error message if it is malformed.
pub fn answers_in_address() -> Option<Result<Answers, String>> {
    Answers::parse(&location::fragment())
}

fn url_with_student(state: &LessonState, query: Option<String>, fragment: &str) -> String {
    let student = state.lesson.student.as_ref().map(|id| format!("student={}", encoded(id.as_str())));
    let is_carried = state.lesson.is_homework && state.origin.address.is_none();
    let homework = is_carried.then(|| format!("homework-id={}", assignment::id_of(&state.origin.markdown)));
    let query = location::join_query([&query, &homework, &student].into_iter().filter_map(Option::as_deref));
    format!("{}{query}#{fragment}", location::base_url())
}

/// Returns a task's goal with the nodes' own names in the place of those that the lesson gave with `call`.
pub fn plain_goal(task: &Task, name_of: &dyn Fn(NodeId) -> String) -> String {
    let is_separator = |letter: char| !letter.is_alphanumeric() && !matches!(letter, '-' | '_');
    let words = task.goal.split_inclusive(is_separator).map(|part| {
        let word = part.trim_end_matches(is_separator);
        task.aliases.nodes(word).map_or(part.to_owned(), |nodes| {
            nodes.iter().map(|node| name_of(*node)).collect::<Vec<_>>().join(", ") + &part[word.len()..]
        })
    });
    words.collect()
}

/// URL-encodes a question, truncating it at a word boundary if it exceeds `QUESTION_BYTES_MAX`.
fn encoded_question(question: &str) -> String {
    let mut text = String::new();
    for word in question.split_inclusive(' ').map(encoded) {
        if text.len() + word.len() > QUESTION_BYTES_MAX {
            return text + "...";
        }
        text += &word;
    }
    text
}

/// Encodes a query's value. Slashes stay readable; brackets and quotes do not, since mail programs end a link there.
pub(super) fn encoded(value: &str) -> String {
    let encoded = String::from(js_sys::encode_uri_component(value));
    encoded.replace("%2F", "/").replace('(', "%28").replace(')', "%29").replace('\'', "%27")
}

fn is_html(text: &str) -> bool {
    let start = text.trim_start_matches('\u{feff}').trim_start();
    let starts_with = |tag: &str| start.get(..tag.len()).is_some_and(|own| own.eq_ignore_ascii_case(tag));
    ["<!doctype html", "<html", "<head"].into_iter().any(starts_with)
}
