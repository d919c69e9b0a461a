//! The run that the page opens with: that of the address, or, where that can't be, the first one and a clear word why
//! not.

use crate::bench;
use crate::branches;
use crate::dom;
use crate::notice::{self, Notice};
use crate::route::{self, Content, Presentation, Slip};
use crate::run::Run;
use crate::shelf;
use crate::stage::counted;
use crate::tale;
use playground_core::registry::titles;

/// The result of reading an address.
pub struct Opening {
    /// How to show it.
    pub presentation: Presentation,
    /// The run; never missing while the catalogue holds one protocol.
    pub run: Run,
    /// The notices to show.
    pub notices: Vec<Notice>,
    /// Whether the place was noted when the page was left, later than the address.
    pub is_noted: bool,
    /// Whether the link in the address could not be opened, so that `run` is a substitute.
    pub is_refused: bool,
}

/// The protocol that the page is to begin with: that of the address, or else the first of the catalogue. And whether it begins with a
/// tale, as far as can be told before that is here.
pub fn wanted() -> (String, bool) {
    let (query, address) = dom::query_and_fragment();
    let fragment = dom::noted_place().unwrap_or(address);
    let content = route::read_fragment(route::split_step(&fragment).0);
    let is_tale = match &content {
        Content::Nothing => query.len() < 2 && tale::is_first_visit(),
        Content::Named { scenario, .. } => scenario.as_deref() == Some(tale::NAME),
        _ => fragment.ends_with(tale::SIGN),
    };
    let slug = slug_of(&content).or_else(|| slug_of(&Content::Nothing));
    (slug.unwrap_or_default(), is_tale)
}

/// The protocol that a fragment names, if there is one of this name. An address without a run means the first of the catalogue.
fn slug_of(content: &Content) -> Option<String> {
    let slug = match content {
        Content::Nothing => return titles().first().map(|title| title.slug.to_owned()),
        Content::Run(recipe) => &recipe.protocol,
        Content::Named { slug, .. } => slug,
        Content::Bad { .. } => return None,
    };
    titles().iter().any(|title| title.slug == *slug).then(|| slug.clone())
}

/// Reads the address bar.
///
/// # Panics
/// If the first protocol of the catalogue can't be opened with its own defaults: the engine's tests see to that.
pub fn read() -> Opening {
    let (query, fragment) = dom::query_and_fragment();
    let (presentation, slips) = route::read(&query);
    let mut malformed = Vec::new();
    for slip in slips {
        match slip {
            Slip::Unknown(name) => {
                dom::warn(&format!("The address names “{name}”, which means nothing here."))
            }
            Slip::Malformed(text) => malformed.push(text),
        }
    }
    let mut notices: Vec<Notice> = route::told(&malformed).map(Notice::trouble).into_iter().collect();
    let step = presentation.step;
    let noted = dom::noted_place();
    dom::note_place(None);
    let is_noted = noted.is_some();
    let fragment = noted.unwrap_or(fragment);
    let opened = open(&fragment, step);
    let is_refused = matches!(opened, Err(Unopened::Bad { .. }));
    let run = match opened {
        Ok(None) if bench::IS_BUILT && presentation.bench => bench::busiest().ok(),
        Ok(run) => run,
        // It was brought before the page began.
        Err(Unopened::Elsewhere(_)) => None,
        Err(Unopened::Bad { link, why }) => {
            notices.push(refused(link, &why));
            first_of(&fragment)
        }
    };
    let is_plain = query.len() < 2 && fragment.len() < 2 && run.is_none();
    let tale = (is_plain && tale::is_first_visit()).then(|| tale::run(shelf::first()));
    // A step belongs to the link that names it, not to the substitute.
    let asked_for = step.or(route::split_step(&fragment).1).filter(|_| !is_refused);
    let run = tale.and_then(Result::ok).or(run).unwrap_or_else(|| first(asked_for));
    let steps = run.session.look().length();
    let opens_at_end = run.way.is_some() || run.frame.step == steps;
    if opens_at_end && asked_for.is_some_and(|step| step > steps) {
        notices.push(Notice::trouble(format!(
            "The address asks for a later step than the last: this run has {}, and is opened at its end.",
            counted(steps as usize, "step")
        )));
    }
    if !run.is_told && !presentation.embed {
        notices.extend(notice::forgetful());
    }
    Opening { presentation, run, notices, is_noted, is_refused }
}

/// Why a fragment was not opened.
pub enum Unopened {
    /// Its protocol has to be brought first: which.
    Elsewhere(String),
    /// Nobody can.
    Bad {
        /// The link, as far as it is worth a report.
        link: String,
        /// The error in it.
        why: String,
    },
}

/// Opens a fragment at a step, or else at the one it names itself; `None` if it is empty.
///
/// # Errors
/// Its protocol is not here, or something is wrong with it.
pub fn open(fragment: &str, step: Option<u64>) -> Result<Option<Run>, Unopened> {
    let (link, own_step) = route::split_step(fragment);
    let is_told = fragment.ends_with(tale::SIGN);
    let (content, step) = (route::read_fragment(link), step.or(own_step));
    if let Some(slug) = slug_of(&content).filter(|slug| shelf::find(slug).is_err()) {
        return Err(Unopened::Elsewhere(slug));
    }
    let run = match content {
        Content::Nothing => return Ok(None),
        Content::Bad { link, why } => return Err(Unopened::Bad { link, why }),
        Content::Run(recipe) => {
            let noted = branches::noted(link);
            let is_alone = noted.is_some();
            let grown = noted.and_then(|(grafts, shown)| Run::with_branches(grafts, shown, step));
            grown.map_or_else(
                || {
                    let mut run = Run::open(&recipe, step)?;
                    run.is_alone = is_alone;
                    if is_told {
                        run.is_told = true;
                        run.picture();
                    }
                    Ok(run)
                },
                Ok,
            )
        }
        Content::Named { slug, scenario } => shelf::find(&slug).and_then(|entry| {
            let mut run = match scenario {
                Some(id) if id == tale::NAME => return tale::run(entry),
                Some(id) => Run::scenario(entry, &id)?,
                None => Run::first(entry)?,
            };
            if let Some(step) = step {
                run.seek(step.min(run.frame.head));
            }
            Ok(run)
        }),
    };
    run.map(Some).map_err(|error| Unopened::Bad { link: link.into(), why: error.to_string() })
}

/// The first run of the protocol that a fragment names, whatever else is wrong with it.
fn first_of(fragment: &str) -> Option<Run> {
    let Content::Named { slug, .. } = route::read_fragment(route::split_step(fragment).0) else {
        return None;
    };
    Run::first(shelf::find(&slug).ok()?).ok()
}

/// The run that a visitor meets who asks for none, at a step.
///
/// # Panics
/// If it can't be opened: the engine's tests see to that.
pub fn first(step: Option<u64>) -> Run {
    let Ok(mut run) = Run::first(shelf::first()) else {
        panic!("the first protocol opens with its own defaults")
    };
    if let Some(step) = step {
        run.seek(step.min(run.frame.head));
    }
    run
}

fn refused(link: String, why: &str) -> Notice {
    Notice {
        exhibit: Some(link),
        ..Notice::trouble(format!("This link can't be opened: {why}. Here is the first scenario instead."))
    }
}
