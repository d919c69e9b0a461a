//! Unpacks the site's font, so that no program needs a decoder for WOFF2, and takes some symbols from DejaVu Sans.

use std::error::Error;
use std::path::Path;
use std::{env, fs};
use ttf_parser::{Face, OutlineBuilder};

const FONT: &str = "../../static/fonts/inter-5cd684be5ab5df94.woff2";
/// The symbols of formulas that the site's font lacks. The whole of DejaVu Sans would add 740 KB to each program.
const SYMBOLS: &str = "∀∃∄∇∈∉∋∓∖∗∘∝∣∤∥∧∨∩∪∼≃≅≡≢≪≫≺≻⊂⊃⊄⊆⊇⊈⊊⊑⊓⊔⊕⊗⊢⊤⊥⊨⋀⋁⋂⋃⋅⋯⌈⌉⌊⌋⟨⟩ℓℕℝℤ↦⇝";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed={FONT}");
    let packed = fs::read(FONT).map_err(|error| format!("{FONT}: {error}"))?;
    let font = wuff::decompress_woff2(&packed).map_err(|error| format!("{FONT}: {error:?}"))?;
    let folder = env::var("OUT_DIR")?;
    fs::write(Path::new(&folder).join("inter.ttf"), font)?;
    Ok(fs::write(Path::new(&folder).join("symbols.rs"), symbols()?)?)
}

/// Returns an array in Rust, with each symbol's character, advance and SVG path. Lengths are in thousandths of the font size.
fn symbols() -> Result<String, Box<dyn Error>> {
    let face = Face::parse(dejavu::sans::regular(), 0)?;
    let scale = 1_000.0 / f32::from(face.units_per_em());
    let mut entries = String::new();
    for symbol in SYMBOLS.chars() {
        let id = face.glyph_index(symbol).ok_or_else(|| format!("DejaVu Sans lacks {symbol}"))?;
        let mut pen = Pen { scale, path: String::new() };
        face.outline_glyph(id, &mut pen);
        let advance = (f32::from(face.glyph_hor_advance(id).unwrap_or(0)) * scale).round();
        entries += &format!("({symbol:?}, {advance:?}, {:?}),\n", pen.path);
    }
    Ok(format!("[{entries}]"))
}

struct Pen {
    scale: f32,
    path: String,
}

impl Pen {
    fn add(&mut self, command: char, numbers: &[f32]) {
        self.path.push(command);
        self.path +=
            &Vec::from_iter(numbers.iter().map(|number| (number * self.scale).round().to_string())).join(" ");
    }
}

impl OutlineBuilder for Pen {
    fn move_to(&mut self, x: f32, y: f32) {
        self.add('M', &[x, y]);
    }

    fn line_to(&mut self, x: f32, y: f32) {
        self.add('L', &[x, y]);
    }

    fn quad_to(&mut self, x1: f32, y1: f32, x: f32, y: f32) {
        self.add('Q', &[x1, y1, x, y]);
    }

    fn curve_to(&mut self, x1: f32, y1: f32, x2: f32, y2: f32, x: f32, y: f32) {
        self.add('C', &[x1, y1, x2, y2, x, y]);
    }

    fn close(&mut self) {
        self.add('Z', &[]);
    }
}
