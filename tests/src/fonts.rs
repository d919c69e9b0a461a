//! The fonts of the browser under test: DejaVu only, whatever the machine has installed.
//!
//! Browsers take them from fontconfig, so this has an effect on Linux only.

use std::fs;
use std::path::PathBuf;
use std::process;
use std::sync::OnceLock;

use anyhow::{Result, anyhow};

use crate::driver::target_folder;

/// Gives `monospace` DejaVu Sans Mono and every other family DejaVu Sans, with slight hinting.
const RULES: &str = r#"
    <alias><family>monospace</family><prefer><family>DejaVu Sans Mono</family></prefer></alias>
    <match target="pattern"><edit name="family" mode="append_last"><string>DejaVu Sans</string></edit></match>
    <match target="font"><edit name="hintstyle"><const>hintslight</const></edit></match>"#;

/// Writes the fonts and a fontconfig file that names only them, once, and returns the path of that file.
pub(crate) fn config_file() -> Result<PathBuf> {
    static WRITTEN: OnceLock<Result<PathBuf, String>> = OnceLock::new();
    WRITTEN.get_or_init(|| write().map_err(|error| error.to_string())).clone().map_err(|error| anyhow!(error))
}

fn write() -> std::io::Result<PathBuf> {
    let folder = std::path::absolute(target_folder().join("test-fonts"))?;
    fs::create_dir_all(&folder)?;
    let folders = r#"<dir prefix="relative">.</dir><cachedir prefix="xdg">fontconfig</cachedir>"#;
    let config = format!("<fontconfig>{folders}{RULES}</fontconfig>");
    let files = [
        ("sans.ttf", dejavu::sans::regular()),
        ("sans-bold.ttf", dejavu::sans::bold()),
        ("mono.ttf", dejavu::sans_mono::regular()),
        ("mono-bold.ttf", dejavu::sans_mono::bold()),
        ("fonts.conf", config.as_bytes()),
    ];
    for (name, content) in files {
        // Renamed into place, since the browser of another test program may be reading the file.
        let draft = folder.with_file_name(format!("test-font-{}", process::id()));
        fs::write(&draft, content)?;
        fs::rename(draft, folder.join(name))?;
    }
    Ok(folder.join("fonts.conf"))
}
