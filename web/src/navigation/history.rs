//! Keeps the address bar and the browser's history in step with the player.
//!
//! Each run that was shown has its own history entry, so Back and Forward go through the runs. The last few stay in memory with
//! all their branches; an older one is opened again from its address.

use super::fragment;
use super::opening::{AddressError, default_run, open_fragment};
use super::rate_limit::{self, RateLimit};
use super::{Index, entry, index, lesson, location, saved_branches, saved_position};
use crate::playback::{Player, Run};
use crate::ui::{dom, panic};
use gloo_timers::callback::Timeout;
use playground_service::address::{Address, TOUR_NAME, Target};
use yew::Callback;

/// The most earlier runs that stay in memory.
const KEPT_RUNS_MAX: usize = 8;
/// Approximate memory limit, in bytes, for all runs cached for Back and Forward. The most recent run is kept regardless of its size.
const KEPT_BYTES_MAX: usize = 256 << 20;
/// How often the address follows a run that plays.
const PLAYING_INTERVAL_MS: f64 = 1_000.0;
/// The most fragments that are written between the request for a reload and the end of the page.
const EARLIER_FRAGMENTS_MAX: usize = 6;

/// The page's entries in the browser's history.
pub struct BrowserHistory {
    /// The id of the current run, which is stored in its history entry.
    id: u32,
    /// An embedded page adds no entries to its host's history.
    is_embedded: bool,
    /// The fragment that the page wrote last. If the address bar has another, the user has typed it.
    written: String,
    /// The fragments written before that, oldest first.
    earlier: Vec<String>,
    is_position_saved: bool,
    invalid_link: Option<InvalidLink>,
    /// Earlier runs by id, oldest first.
    kept: Vec<(u32, Run)>,
    rate_limit: RateLimit,
    /// The timer for a write that the rate limit has put off.
    deferred_write: Option<Timeout>,
    on_write_due: Callback<()>,
}

/// Identifies a run that was shown before.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EarlierRun {
    /// The id under which the run is kept in memory.
    pub id: u32,
    /// The URL fragment from which to reopen the run if it is no longer in memory.
    pub fragment: String,
}

/// What a new address in the address bar asks for.
pub enum AddressChange {
    /// The new URL names the run that is already open. Holds the step to seek to, if it differs from the current step.
    SameRun(Option<u64>),
    /// Another run.
    OtherRun {
        /// The id for [`BrowserHistory::replace_run`].
        id: u32,
        /// The run.
        run: Box<Run>,
        /// Whether the user typed the address, and did not reach it by Back or Forward.
        is_typed: bool,
    },
    /// Something that cannot be opened.
    Invalid(AddressError),
}

/// A link that could not be opened. It stays in the address bar, to be copied or corrected, until the run changes.
struct InvalidLink {
    fragment: String,
    /// The fragment of the run that was shown in its place.
    substitute: String,
}

impl BrowserHistory {
    /// Gives the run with which the page opened the current history entry.
    ///
    /// `on_write_due` must lead to a call of [`BrowserHistory::write_now`].
    pub fn new(player: &Player, is_embedded: bool, on_write_due: Callback<()>) -> Self {
        let id = entry::id().unwrap_or_else(new_id);
        entry::set_id(id);
        set_recovery_link(player);
        Self {
            id,
            is_embedded,
            written: location::fragment(),
            earlier: Vec::new(),
            is_position_saved: false,
            invalid_link: None,
            kept: Vec::new(),
            rate_limit: RateLimit::new(dom::wall_ms()),
            deferred_write: None,
            on_write_due,
        }
    }

    /// Updates the address after a pause, jump or command: at once, or as soon as the rate limit allows.
    pub fn write_soon(&mut self, player: &Player) {
        if self.rate_limit.try_acquire(dom::wall_ms()) {
            self.write_now(player);
        } else {
            let on_write_due = self.on_write_due.clone();
            self.deferred_write = Some(Timeout::new(rate_limit::INTERVAL_MS, move || on_write_due.emit(())));
        }
    }

    /// Updates the address about once a second, for a run that plays.
    pub fn write_periodically(&mut self, player: &Player) {
        let now_ms = dom::wall_ms();
        if self.rate_limit.idle_ms(now_ms) > PLAYING_INTERVAL_MS && self.rate_limit.try_acquire(now_ms) {
            self.write_now(player);
        }
    }

    /// Updates the address, unless the user has just typed another that is still to be read.
    pub fn write_now(&mut self, player: &Player) {
        self.deferred_write = None;
        if self.written == location::fragment() {
            self.write(player, false);
        } else {
            set_recovery_link(player);
        }
    }

    /// Overwrites the address bar with the current run, whatever it holds.
    pub fn overwrite(&mut self, player: &Player) {
        self.write(player, false);
    }

    /// Gives the current run a new history entry. The old entry keeps its address.
    pub fn push_entry(&mut self, player: &Player) {
        self.id = new_id();
        self.write(player, true);
    }

    /// Like [`BrowserHistory::push_entry`], but first saves the run with its branches, for Back to find.
    pub fn leave_entry(&mut self, player: &Player) {
        self.write_now(player);
        saved_branches::save(&player.run().session.borrow());
        self.push_entry(player);
    }

    /// Pushes a browser history entry for `index`, a dialog with its own URL, unless the URL already names it.
    /// If `index` is `None` and the URL still names such a dialog, pushes an entry for the open run instead.
    pub fn show_index(&mut self, player: &Player, index: Option<Index>) {
        match index {
            _ if index == Index::current() => {}
            None => self.write(player, true),
            Some(_) if self.is_embedded => {}
            Some(index) => {
                self.write_now(player);
                saved_branches::save(&player.run().session.borrow());
                // After a reload the default run takes the entry's id, and must not be taken for this run.
                location::write_entry(new_id(), index.fragment(), true);
                entry::set_run_behind(self.id, &address_fragment(player));
            }
        }
    }

    /// If the current browser history entry is for a dialog such as the catalogue, returns the run that was behind the dialog, with its id.
    /// Returns `None` if that run is already open.
    pub fn run_behind_index(&mut self) -> Option<(u32, Run)> {
        let (id, fragment) = entry::run_behind().filter(|(id, _)| *id != self.id)?;
        Some((id, self.take_kept(id).or_else(|| open_fragment(&fragment, None).ok()?)?))
    }

    /// Takes over the entry to which the browser has just gone, so that Back leads to another run.
    pub fn adopt_entry(&mut self) {
        self.id = new_id();
        entry::set_id(self.id);
    }

    /// Gives the run a new history entry if the address holds a lesson's answers.
    pub fn leave_answers(&mut self, player: &Player) {
        if lesson::answers_in_address().is_some() {
            self.push_entry(player);
        }
    }

    /// Leaves the invalid link in the address bar until the run on the screen changes.
    pub fn keep_invalid_link(&mut self, player: &Player) {
        // The entry gets an id that no run has, so that going back to it is not taken for going to the current run.
        entry::set_id(new_id());
        self.written = location::fragment();
        self.invalid_link =
            Some(InvalidLink { fragment: location::fragment(), substitute: address_fragment(player) });
    }

    /// Undoes [`BrowserHistory::keep_invalid_link`], because the address is about to be read again.
    pub fn forget_invalid_link(&mut self) {
        self.invalid_link = None;
    }

    /// Saves what a reload needs. Call it when the page is hidden, since it may then be closed without another event.
    pub fn on_page_hidden(&mut self, player: &Player) {
        if self.invalid_link.is_some() {
            self.write_now(player);
        }
        // The entry can also be that of an address that has just been typed, or of an invalid link.
        if entry::id() == Some(self.id) && !index::names_no_run() {
            self.write(player, false);
            saved_position::save(self.id, &address_fragment(player), &self.earlier);
            saved_branches::save(&player.run().session.borrow());
            self.is_position_saved = true;
        }
    }

    /// Removes an earlier run from memory and returns it, if it is still there.
    pub fn take_kept(&mut self, id: u32) -> Option<Run> {
        let index = self.kept.iter().rposition(|(kept, _)| *kept == id)?;
        Some(self.kept.remove(index).1)
    }

    /// Replaces the player's run, and keeps the old one in memory and in its history entry.
    ///
    /// The new run gets a new entry if `is_new_entry`, and else the one to which the browser has just gone. It gets a new id
    /// unless it has one.
    pub fn replace_run(
        &mut self,
        player: &mut Player,
        run: Run,
        id: Option<u32>,
        is_new_entry: bool,
    ) -> EarlierRun {
        player.suspend();
        let earlier = EarlierRun { id: self.id, fragment: address_fragment(player) };
        if is_new_entry {
            self.write_now(player);
        }
        self.keep(player.replace_run(run));
        self.deferred_write = None;
        self.id = id.unwrap_or_else(new_id);
        self.write(player, is_new_entry);
        earlier
    }

    /// Replaces the player's run with `run` without adding a browser history entry. The old run is dropped.
    pub fn swap_run(&mut self, player: &mut Player, run: Run) {
        player.suspend();
        player.replace_run(run);
        self.write_soon(player);
    }

    /// Reads the address bar after Back, Forward or a typed fragment. An invalid address is undone or kept as it should be.
    pub fn read_address(&mut self, player: &Player) -> AddressChange {
        let (entry_id, fragment, run) = (entry::id(), location::fragment(), player.run());
        let (is_same_link, step) = match fragment::parse(&fragment) {
            Ok(Address { target: Target::Link { link, .. }, step, .. }) => (link == run.link(), step),
            _ => (false, None),
        };
        if entry_id == Some(self.id) || (entry_id.is_none() && is_same_link) {
            return AddressChange::SameRun(step.filter(|step| is_same_link && *step != run.frame.step));
        }
        let id = entry_id.unwrap_or_else(new_id);
        match self.take_kept(id).map_or_else(|| open_fragment(&fragment, None), |kept| Ok(Some(kept))) {
            Ok(run) => {
                let run = Box::new(run.unwrap_or_else(|| default_run(None)));
                AddressChange::OtherRun { id, run, is_typed: entry_id.is_none() }
            }
            Err(error) => {
                // A typed address has an entry of its own, which would be in the way of Back.
                if entry_id.is_some() {
                    self.keep_invalid_link(player);
                } else if self.is_embedded || !location::go_back() {
                    self.write(player, false);
                }
                AddressChange::Invalid(error)
            }
        }
    }

    fn write(&mut self, player: &Player, mut is_new_entry: bool) {
        set_recovery_link(player);
        let is_invalid = self.invalid_link.as_ref().is_some_and(|link| link.fragment == location::fragment());
        if !is_new_entry && !is_invalid && index::names_no_run() {
            return;
        }
        // The editor's address leads to a run at once, so Back could never get past it.
        is_new_entry &= location::fragment() != fragment::EDITOR;
        let fragment = address_fragment(player);
        if let Some(link) = self.invalid_link.take().filter(|_| is_invalid) {
            if !is_new_entry && link.substitute == fragment {
                self.invalid_link = Some(link);
                return;
            }
            // The invalid link keeps its entry, so Back leads to it.
            is_new_entry = true;
        }
        location::write_entry(self.id, &fragment, is_new_entry && !self.is_embedded);
        if self.earlier.len() >= EARLIER_FRAGMENTS_MAX {
            self.earlier.remove(0);
        }
        self.earlier.push(std::mem::replace(&mut self.written, fragment));
        if std::mem::take(&mut self.is_position_saved) {
            saved_position::clear();
        }
    }

    fn keep(&mut self, run: Run) {
        saved_branches::save(&run.session.borrow());
        self.kept.push((self.id, run));
        let bytes = |(_, run): &(u32, Run)| {
            let stats = run.session.borrow().stats();
            stats.checkpoint_bytes + stats.trace_bytes
        };
        while self.kept.len() > KEPT_RUNS_MAX
            || (self.kept.len() > 1 && self.kept.iter().map(bytes).sum::<usize>() > KEPT_BYTES_MAX)
        {
            self.kept.remove(0);
        }
    }
}

/// Returns the fragment for the address bar. Unlike a shared link, it keeps a tour, and keeps a live cluster playing.
/// The front page has no fragment.
fn address_fragment(player: &Player) -> String {
    let (run, session) = (player.run(), player.run().session.borrow());
    if run.is_front() {
        return String::new();
    }
    if run.has_tour && session.present() == 0 && run.tour_screen.is_none_or(|screen| screen == 1) {
        return format!("{}/{}", run.entry.meta.slug, TOUR_NAME);
    }
    format!("{}{}", fragment::of_session(&session, player.target_step()), run.mode())
}

fn set_recovery_link(player: &Player) {
    let fragment = fragment::of_session(&player.run().session.borrow(), player.target_step());
    panic::set_recovery_link(&format!("{}#{fragment}", location::base_url()));
}

/// Returns an id that no other history entry has, including those of earlier visits.
fn new_id() -> u32 {
    getrandom::u32().unwrap_or(1)
}
