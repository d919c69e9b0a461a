//! Holds an action back until the protocol or the other parts that it needs have been downloaded.
//!
//! The open run stays usable meanwhile. Whatever the user opens next takes the place of the waiting action.

use super::Controller;
use crate::navigation::{DOWNLOAD_FAILURE, Downloads};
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
        let downloads = action.downloads();
        if !downloads.is_complete() {
            self.defer(action, downloads);
            return true;
        }
        if action == RunAction::AddressChanged {
            self.deferred = None;
        }
        self.handle_now(action)
    }

    fn defer(&mut self, action: RunAction, downloads: Downloads) {
        self.deferred = Some(Deferred { action, downloads: downloads.clone() });
        let dispatch = self.outputs.run.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let has_succeeded = downloads.fetch().await;
            dispatch.emit(RunAction::Downloaded(downloads, has_succeeded));
        });
    }

    /// Carries out the action that has waited for `downloads`, or offers to try again. Returns whether there was such an action.
    fn on_downloaded(&mut self, downloads: &Downloads, has_succeeded: bool) -> bool {
        let Some(Deferred { action, .. }) = self.deferred.take_if(|own| own.downloads == *downloads) else {
            return false;
        };
        if !has_succeeded {
            self.notify(Notice::failure(DOWNLOAD_FAILURE, action));
        } else if action.downloads() == *downloads {
            // They differ if the user has left the address that was being opened.
            self.handle_now(action);
        }
        true
    }
}
