//! Files that the page downloads.

use std::path::{Path, PathBuf, absolute};
use std::sync::atomic::{AtomicU32, Ordering};
use std::thread::sleep;
use std::time::{Duration, Instant};
use std::{fs, process};

use anyhow::{Result, ensure};
use serde_json::json;

use crate::driver::target_folder;
use crate::page::Page;

/// How many downloads this process has waited for. Each gets a folder of its own.
static DOWNLOAD_COUNT: AtomicU32 = AtomicU32::new(0);

impl Page {
    /// Runs `start`, waits for the download that it causes, and returns the file.
    ///
    /// # Errors
    /// If `start` fails or the wait times out.
    pub fn download(&self, start: impl FnOnce(&Self) -> Result<()>) -> Result<PathBuf> {
        let name = format!("{}-{}", process::id(), DOWNLOAD_COUNT.fetch_add(1, Ordering::Relaxed));
        let folder = target_folder().join("downloads").join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder)?;
        // Chromium does not write to a path that has `..` in it.
        let folder = folder.canonicalize()?;
        self.driver.devtools(
            "Browser.setDownloadBehavior",
            &json!({ "behavior": "allow", "downloadPath": folder }),
        )?;
        start(self)?;
        let started = Instant::now();
        loop {
            let files: Vec<PathBuf> = fs::read_dir(&folder)?.flatten().map(|entry| entry.path()).collect();
            match &files[..] {
                [file] if is_complete(file) => return Ok(file.clone()),
                _ => ensure!(started.elapsed() < self.patience, "no download was completed: {files:?}"),
            }
            sleep(Duration::from_millis(40));
        }
    }

    /// Opens a file by its `file://` address.
    ///
    /// # Errors
    /// If the file does not load.
    pub fn open_file(&mut self, file: &Path) -> Result<()> {
        let path = absolute(file)?.to_string_lossy().replace('\\', "/");
        self.goto(&format!("file:///{}", path.trim_start_matches('/')))
    }
}

/// Returns whether a file is a finished download, and not a temporary file of Chromium.
fn is_complete(file: &Path) -> bool {
    let name = file.file_name().unwrap_or_default().to_string_lossy();
    !name.starts_with('.')
        && !name.ends_with(".crdownload")
        && file.metadata().is_ok_and(|file| file.len() > 0)
}
