//! Holds an action back until the protocol or the other parts that it needs have been downloaded.
//!
//! The open run stays usable meanwhile. Whatever the user opens next takes the place of the waiting action.

use super::Controller;
use crate::navigation::{Downloads, entry, fragment, location};
use crate::state::{Notice, RunAction};

/// An action, and the downloads for which it waits.
pub(super) struct Deferred {
    action: RunAction,
    downloads: Downloads,
}

impl Controller {
    /// Carries out an action, at once or after its downloads. Returns whether the page must render.
    pub(in crate::state::run) fn handle(&mut self, action: RunAction) -> bool {
        if let RunAction::Downloaded(downloads, has_succeeded) = action {
            return self.on_downloaded(&downloads, has_succeeded);
        }
        if action == RunAction::CancelDownloads {
            return self.cancel_deferred();
        }
        let downloads = action.downloads();
        if !downloads.is_complete() {
            self.defer(action, downloads);
            return true;
        }
        let goes_elsewhere = matches!(action, RunAction::AddressChanged | RunAction::ShowIndex(Some(_)));
        let is_cancelled = self.deferred.take_if(|_| goes_elsewhere).is_some();
        self.handle_now(action) || is_cancelled
    }

    /// Returns the downloads for which an action waits.
    pub(in crate::state::run) fn awaited_downloads(&self) -> Option<&Downloads> {
        self.deferred.as_ref().map(|deferred| &deferred.downloads)
    }

    fn defer(&mut self, action: RunAction, downloads: Downloads) {
        self.deferred = Some(Deferred { action, downloads: downloads.clone() });
        let dispatch = self.outputs.run.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let has_succeeded = downloads.fetch().await;
            dispatch.emit(RunAction::Downloaded(downloads, has_succeeded));
        });
    }

    /// Drops the waiting action, and returns whether an action was waiting. The open run's address replaces a typed address.
    fn cancel_deferred(&mut self) -> bool {
        let Some(Deferred { action, .. }) = self.deferred.take() else { return false };
        if action == RunAction::AddressChanged && entry::id().is_none() {
            self.history.overwrite(&self.player);
        } else {
            self.stay_with_run(action);
        }
        true
    }

    /// Carries out the action that has waited for `downloads`, or offers to try again. Returns whether there was such an action.
    fn on_downloaded(&mut self, downloads: &Downloads, has_succeeded: bool) -> bool {
        let Some(Deferred { action, .. }) = self.deferred.take_if(|own| own.downloads == *downloads) else {
            return false;
        };
        if action.downloads() != *downloads {
            // The user has left the address that was being opened.
            return true;
        }
        if has_succeeded {
            if action == RunAction::AddressChanged {
                self.history.forget_invalid_link();
            }
            self.handle_now(action);
        } else {
            let retry = self.stay_with_run(action);
            self.notify(Notice::failure(downloads.failure_text(), retry));
        }
        true
    }

    /// Lets the address follow the open run again, so that a reload loses nothing. Returns the action that repeats `failed`.
    fn stay_with_run(&mut self, failed: RunAction) -> RunAction {
        if failed != RunAction::AddressChanged {
            // The catalogue or the course has closed already.
            self.history.show_index(&self.player, None);
            return failed;
        }
        let address = location::fragment();
        let is_typed_run = entry::id().is_none() && fragment::slug(&address).is_some();
        self.history.keep_invalid_link(&self.player);
        if is_typed_run { RunAction::OpenFragment(address) } else { failed }
    }
}
