//! Unpacks the site's font, so that no program needs a decoder for WOFF2.

use std::error::Error;
use std::path::Path;
use std::{env, fs};

const FONT: &str = "../../static/fonts/inter-5cd684be5ab5df94.woff2";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed={FONT}");
    let packed = fs::read(FONT).map_err(|error| format!("{FONT}: {error}"))?;
    let font = wuff::decompress_woff2(&packed).map_err(|error| format!("{FONT}: {error:?}"))?;
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("inter.ttf"), font)?)
}
