//! Finds Chromium or Chrome, and chromedriver.

use std::env;
use std::path::PathBuf;

/// The names under which chromedriver itself looks for a browser on `PATH`.
const NAMES_ON_PATH: [&str; 4] = ["chromium", "chromium-browser", "google-chrome", "chrome"];

/// The browser's path below an `Applications` folder of macOS.
const MACOS_PATHS: [&str; 2] =
    ["Chromium.app/Contents/MacOS/Chromium", "Google Chrome.app/Contents/MacOS/Google Chrome"];

/// The browser's path below a program folder of Windows.
const WINDOWS_PATHS: [&str; 2] =
    [r"Chromium\Application\chrome.exe", r"Google\Chrome\Application\chrome.exe"];

/// A browser and its driver.
#[derive(Debug)]
pub(crate) struct Browser {
    /// The browser's program, or `None` if it is on `PATH`. Then the driver chooses it: Ubuntu's snap does not start otherwise.
    pub(crate) program: Option<PathBuf>,
    /// The driver's program.
    pub(crate) driver: PathBuf,
}

impl Browser {
    /// Looks at the variables `CHROMIUM` and `CHROMEDRIVER`, then on `PATH`, then where installers put the browser.
    pub(crate) fn find() -> Option<Self> {
        let driver =
            which::which(env::var_os("CHROMEDRIVER").unwrap_or_else(|| "chromedriver".into())).ok()?;
        let program = match env::var_os("CHROMIUM") {
            Some(setting) => Some(which::which(setting).ok()?),
            None if NAMES_ON_PATH.iter().any(|name| which::which(name).is_ok()) => None,
            None => Some(usual_places().into_iter().find(|path| path.is_file())?),
        };
        Some(Self { program, driver })
    }
}

/// Returns where this system's installers put the browser.
fn usual_places() -> Vec<PathBuf> {
    let (folders, paths): (Vec<PathBuf>, _) = if cfg!(target_os = "macos") {
        let own = env::home_dir().map(|home| home.join("Applications"));
        (own.into_iter().chain(["/Applications".into()]).collect(), MACOS_PATHS)
    } else if cfg!(windows) {
        let variables = ["LOCALAPPDATA", "ProgramFiles", "ProgramFiles(x86)"];
        (variables.into_iter().filter_map(env::var_os).map(PathBuf::from).collect(), WINDOWS_PATHS)
    } else {
        return Vec::new();
    };
    folders.iter().flat_map(|folder| paths.map(|path| folder.join(path))).collect()
}
