//! Opens the run that an address names.

use super::fragment::{self, FRAGMENT_BYTES_MAX};
use super::query::{Query, QueryError, describe_malformed};
use super::{front, index, location, saved_branches, saved_position};
use crate::playback::{Run, tour};
use crate::protocols::{self, Listing};
use crate::ui::dom;
use playground_engine::entry::{Entry, OpenError};
use playground_engine::recipe::Recipe;
use playground_scene::words::counted;
use playground_service::address::{self, Address, Mode, TOUR_NAME, TOUR_SUFFIX, Target, parse_step};

/// What the page starts with.
pub struct Opening {
    /// The query parameters.
    pub query: Query,
    /// The run of the address, or a substitute if that cannot be opened.
    pub run: Run,
    /// The problems with the address, as messages for the user.
    pub errors: Vec<AddressError>,
    /// Whether the run and step come from session storage, which is newer than the address.
    pub is_restored: bool,
    /// Whether `run` is a substitute.
    pub is_substitute: bool,
}

/// A problem with an address.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AddressError {
    /// What is wrong.
    pub text: String,
    /// The link that cannot be opened, for a bug report.
    pub link: Option<String>,
}

impl Opening {
    /// Reads the address bar. Whatever is wrong with the address, the page gets a run to show.
    pub fn from_address_bar() -> Self {
        let (query, mut errors) = read_query();
        let restored = saved_position::peek();
        saved_position::clear();
        let is_restored = restored.is_some();
        let fragment = restored.unwrap_or_else(location::fragment);
        let has_no_run = !is_restored && index::names_no_run();
        let opened = if has_no_run { Ok(None) } else { open_fragment(&fragment, query.step) };
        let is_substitute = opened.is_err();
        // The step belongs to the link, not to its substitute.
        let step = query.step.or_else(|| own_step(&fragment)).filter(|_| !is_substitute);
        let run = match opened {
            Ok(run) => run,
            Err(AddressError { text, link }) => {
                let text = format!("This link can't be opened: {text}. Here is the first scenario instead.");
                errors.push(AddressError { text, link });
                first_run_of_named_protocol(&fragment)
            }
        };
        let mut run = run.unwrap_or_else(|| default_run(step));
        // A question is about the whole scenario, and its goal may depend on the first steps.
        if query.goal.is_some() && step.is_none() {
            run.include_skipped_steps();
        }
        let length = run.session.borrow().length();
        let opens_at_end = run.pending_seek.is_some() || run.frame.step == length;
        if opens_at_end && step.is_some_and(|step| step > length) {
            let text = format!(
                "This run has only {}, fewer than the address asks for, so it opened at its end.",
                counted(length as usize, "step")
            );
            errors.push(AddressError { text, link: None });
        }
        Self { query, run, errors, is_restored, is_substitute }
    }
}

/// Opens a fragment at `step`, or else at its own step. Returns `None` if the fragment is empty.
///
/// # Errors
/// The fragment cannot be opened. The error's text is the reason, as a clause.
pub fn open_fragment(fragment: &str, step: Option<u64>) -> Result<Option<Run>, AddressError> {
    let text = fragment.trim_start_matches('#');
    if text.trim_end_matches(TOUR_SUFFIX).is_empty() || text.starts_with('@') {
        return Ok(None);
    }
    // A report of the error needs the link without its step.
    let link = text.rsplit_once('@').map_or(text, |(link, _)| link);
    let invalid = |reason| AddressError {
        text: reason,
        link: Some(link.chars().take(2 * FRAGMENT_BYTES_MAX).collect()),
    };
    let address = fragment::parse(text).map_err(invalid)?;
    let (step, entry) = (step.or(address.step), protocol_of(&address).map_err(invalid)?);
    let run = match &address.target {
        Target::Link { link, recipe } => open_link(link, recipe, step, address.mode),
        Target::Named { scenario, .. } => open_named(entry, scenario.as_deref(), step),
    };
    run.map(Some).map_err(|error| invalid(error.to_string()))
}

/// Looks up the protocol that `address` names.
///
/// # Errors
/// Fails if this build does not include the protocol. The message lists the included protocols, and is worded to fit inside a sentence.
pub fn protocol_of(address: &Address) -> Result<&'static Entry, String> {
    address.entry(protocols::catalogue()).map_err(|error| match error {
        address::AddressError::Open { error, suggestion } => protocols::describe(&error) + &suggestion,
        error => error.to_string(),
    })
}

/// Opens the run of an address that names none: the front page's cluster, or else the first scenario.
pub fn default_run(step: Option<u64>) -> Run {
    let first = || open_named(protocols::first(), None, step).expect("every protocol's first scenario opens");
    front::open().unwrap_or_else(first)
}

/// Returns the step of a fragment. Without a run, as in `@3`, it is a step of the default run.
fn own_step(fragment: &str) -> Option<u64> {
    match fragment.trim_start_matches('#').strip_prefix('@') {
        Some(step) => parse_step(step.trim_end_matches(TOUR_SUFFIX)),
        None => fragment::parse(fragment).ok()?.step,
    }
}

fn read_query() -> (Query, Vec<AddressError>) {
    let (query, errors) = Query::parse(&location::query());
    let mut malformed = Vec::new();
    for error in errors {
        match error {
            QueryError::Unknown(name) => {
                dom::warn(&format!("The address has an unknown setting, “{name}”, which was ignored."))
            }
            QueryError::Malformed(text) => malformed.push(text),
        }
    }
    (query, Vec::from_iter(describe_malformed(&malformed).map(|text| AddressError { text, link: None })))
}

fn open_link(link: &str, recipe: &Recipe, step: Option<u64>, mode: Mode) -> Result<Run, OpenError> {
    let mut run = Run::open(recipe, step)?;
    match (saved_branches::load(link), mode) {
        (Some((branches, current)), _) => run.restore_branches(branches, current),
        (None, Mode::Tour { screen }) => {
            run.set_has_tour(true);
            run.tour_screen = screen;
        }
        (None, Mode::Plain | Mode::Live { .. }) => {}
    }
    Ok(if let Mode::Live { time, is_paused } = mode { run.into_live(time, is_paused) } else { run })
}

fn open_named(entry: &'static Entry, scenario: Option<&str>, step: Option<u64>) -> Result<Run, OpenError> {
    let mut run = match scenario {
        Some(TOUR_NAME) => return tour::open(entry),
        Some(id) if address::names_live_cluster(entry, id) => {
            return Run::live(entry, &playground_course::live::recipe(entry));
        }
        Some(id) => Run::scenario(entry, id)?,
        None => Run::first(entry)?,
    };
    if let Some(step) = step {
        run.seek(step.min(run.frame.head));
    }
    Ok(run)
}

fn first_run_of_named_protocol(fragment: &str) -> Option<Run> {
    let listing = Listing::find(&fragment::slug(fragment)?)?;
    open_named(protocols::find(listing.slug).ok()?, None, None).ok()
}
