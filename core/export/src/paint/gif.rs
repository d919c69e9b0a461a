//! Writes images as an endless GIF. A frame stores only the pixels that differ from the frame before.

use crate::Size;
use gif::{DisposalMethod, Encoder, EncodingError, Frame, Repeat};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use tiny_skia::Pixmap;

type Pixel = [u8; 4];

/// The colours of one frame. One more index marks the pixels that stay.
const COLORS_MAX: usize = 255;
/// This many of the most frequent colours are always exact, so that an area that is painted in two frames shows no seam.
const EXACT_COLORS: usize = 48;

pub(crate) struct Gif {
    encoder: Encoder<Vec<u8>>,
    /// The last image; at first a transparent one, which differs from any other in every pixel.
    shown: Vec<u8>,
}

impl Gif {
    /// Neither side may exceed `u16::MAX`.
    pub(crate) fn new(Size { width, height }: Size) -> Result<Self, EncodingError> {
        let mut encoder = Encoder::new(vec![], width as u16, height as u16, &[])?;
        encoder.set_repeat(Repeat::Infinite)?;
        Ok(Self { encoder, shown: vec![0; width as usize * height as usize * 4] })
    }

    pub(crate) fn add(&mut self, image: Pixmap, hold_ms: u16) -> Result<(), EncodingError> {
        let runs = changes(&self.shown, &image);
        let left = runs.iter().map(|run| run.x).min().unwrap_or(0);
        let width = runs.iter().map(|run| run.x + run.length).max().unwrap_or(1) - left;
        let top = runs.first().map_or(0, |run| run.y);
        let height = runs.last().map_or(0, |run| run.y) + 1 - top;

        let palette = palette(&runs);
        let unchanged = palette.len() as u8;
        let (mut buffer, mut indices) = (vec![unchanged; width * height], BTreeMap::new());
        for run in &runs {
            let nearest =
                || (0..unchanged).min_by_key(|index| distance(palette[usize::from(*index)], run.color));
            let index = indices.entry(run.color).or_insert_with(nearest).unwrap_or(unchanged);
            buffer[(run.y - top) * width + run.x - left..][..run.length].fill(index);
        }
        self.shown = image.take();
        self.encoder.write_frame(&Frame {
            delay: hold_ms / 10,
            dispose: DisposalMethod::Keep,
            transparent: Some(unchanged),
            left: left as u16,
            top: top as u16,
            width: width as u16,
            height: height as u16,
            palette: Some(
                palette.iter().chain(&[[0xff; 4]]).flat_map(|color| &color[..3]).copied().collect(),
            ),
            buffer: buffer.into(),
            ..Frame::default()
        })
    }

    /// Returns the size of the file so far, in bytes.
    pub(crate) fn len(&self) -> usize {
        self.encoder.get_ref().len()
    }

    pub(crate) fn finish(self) -> Result<Vec<u8>, EncodingError> {
        self.encoder.into_inner()
    }
}

/// Neighbours in a row that change to the same colour.
struct Run {
    x: usize,
    y: usize,
    length: usize,
    color: Pixel,
}

/// Returns the pixels of `image` that differ from `shown`, in reading order.
fn changes(shown: &[u8], image: &Pixmap) -> Vec<Run> {
    let row_bytes = image.width() as usize * 4;
    let rows = shown.chunks(row_bytes).zip(image.data().chunks(row_bytes)).enumerate();
    let mut runs: Vec<Run> = vec![];
    for (y, (old, new)) in rows.filter(|(_, (old, new))| old != new) {
        let pixels = old.as_chunks::<4>().0.iter().zip(new.as_chunks::<4>().0).enumerate();
        for (x, (_, &color)) in pixels.filter(|(_, (old, new))| old != new) {
            match runs.last_mut() {
                Some(run) if run.y == y && run.x + run.length == x && run.color == color => run.length += 1,
                _ => runs.push(Run { x, y, length: 1, color }),
            }
        }
    }
    runs
}

/// Chooses colours by frequency, and leaves out those near a chosen one. The encoder's own quantiser is made for photographs, and
/// does not keep flat colours exact.
fn palette(runs: &[Run]) -> Vec<Pixel> {
    let mut counts: BTreeMap<Pixel, usize> = BTreeMap::new();
    runs.iter().for_each(|run| *counts.entry(run.color).or_default() += run.length);
    let mut colors = Vec::from_iter(counts);
    colors.sort_unstable_by_key(|&(color, count)| (Reverse(count), color));
    let within = |tolerance: u8| {
        let mut chosen = vec![];
        for (color, _) in &colors {
            if chosen.len() < EXACT_COLORS || chosen.iter().all(|other| distance(*other, *color) > tolerance)
            {
                chosen.push(*color);
            }
            if chosen.len() > COLORS_MAX {
                return None;
            }
        }
        Some(chosen)
    };
    (0..=u8::MAX).step_by(3).find_map(within).expect("the greatest tolerance leaves only the exact colours")
}

fn distance(one: Pixel, other: Pixel) -> u8 {
    one[0].abs_diff(other[0]).max(one[1].abs_diff(other[1])).max(one[2].abs_diff(other[2]))
}
