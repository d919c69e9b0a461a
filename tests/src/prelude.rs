//! The script that prepares each document for a visit, before the document's own scripts run.
//!
//! Chromium runs the script on a DevTools command. For other browsers, the server adds the script to each page.

use crate::browser::Browser;
use crate::clock;
use crate::visit::Visit;

const EXPAND_ALL: &str = "try { for (const part of ['lanes', 'controls']) localStorage.setItem('quorum-playground.' + part, 'open') } catch {}";

/// A script that removes the service worker API, as browsers do on an insecure origin.
const REMOVE_SERVICE_WORKERS: &str = "delete Navigator.prototype.serviceWorker";

/// Refuses persistent storage. Chromium's own answer depends on what earlier tests have done in the same browser.
const REFUSE_TO_PERSIST: &str =
    "if (self.StorageManager) StorageManager.prototype.persist = async () => false";

/// A script that records errors in the format of Chromium's console log, for browsers whose driver provides no log.
const RECORD_ERRORS: &str = "{
    window.recordedErrors = [];
    const record = message => recordedErrors.push({ level: 'SEVERE', message });
    console.error = (...parts) => record(parts.join(' '));
    addEventListener('error', e => record(e.message ?? `cannot load ${e.target.src ?? e.target.href}`), true);
    addEventListener('unhandledrejection', e => record(`unhandled rejection: ${e.reason}`));
    addEventListener('securitypolicyviolation', e => record(`${e.violatedDirective} forbids ${e.blockedURI}`));
}";

/// A script that returns and clears the errors recorded by `RECORD_ERRORS`.
pub(crate) const TAKE_ERRORS: &str = "return window.recordedErrors?.splice(0)";

/// Returns the setup script that applies the settings of `visit` to each document before the document's own scripts run.
pub(crate) fn script(visit: &Visit) -> String {
    let parts = [
        (visit.browser != Browser::Chromium).then_some(RECORD_ERRORS),
        Some(REFUSE_TO_PERSIST),
        visit.is_expert.then_some(EXPAND_ALL),
        (!visit.has_service_worker).then_some(REMOVE_SERVICE_WORKERS),
        visit.has_manual_clock.then_some(clock::INSTALL),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(";\n")
}
