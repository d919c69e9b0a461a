//! Replacements for two parts of the standard library that add much code to the page's module.

use std::cmp::Ordering;

/// Stable sorts that share one instance of the standard algorithm. Each call of `sort_by_key` has its own, of about 5 KB.
///
/// They allocate, and compare through a pointer. So they are for views and texts, and not for inner loops.
pub trait CompactSort<T> {
    /// Sorts like [`slice::sort_by`].
    fn compact_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// Sorts like [`slice::sort_by_key`].
    fn compact_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.compact_sort_by(|a, b| key(a).cmp(&key(b)));
    }
}

impl<T> CompactSort<T> for [T] {
    fn compact_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        for (a, b) in sorting_swaps(self.len(), &|a, b| compare(&self[a], &self[b])) {
            self.swap(a, b);
        }
    }
}

/// Returns the swaps that sort `count` items, given the order of the items at two indices.
fn sorting_swaps(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    let mut sources = Vec::from_iter(0..count);
    sources.sort_by(|a, b| compare(*a, *b));
    let mut swaps = vec![];
    // Follows each cycle of the permutation. A place that has its item becomes its own source.
    for start in 0..count {
        let mut place = start;
        while sources[place] != start {
            swaps.push((place, sources[place]));
            place = std::mem::replace(&mut sources[place], place);
        }
        sources[place] = place;
    }
    swaps
}

/// Reads a finite number, such as `-1.5` or `2E+3`. `str::parse` needs a table of 10 KB to round every number correctly.
///
/// The result is the same for up to 15 digits that are scaled by at most 22 powers of ten, and close otherwise.
pub fn parse_decimal(text: &str) -> Option<f64> {
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    let (mantissa, exponent) = unsigned.split_once(['e', 'E']).unwrap_or((unsigned, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let mut digits = whole.chars().chain(fraction.chars()).peekable();
    digits.peek()?;
    let number = digits.try_fold(0.0, |sum, digit| Some(sum * 10.0 + f64::from(digit.to_digit(10)?)))?;
    let exponent = f64::from(exponent.parse::<i32>().ok()?) - fraction.len() as f64;
    let scale = libm::pow(10.0, exponent.abs());
    let size = if exponent < 0.0 { number / scale } else { number * scale };
    size.is_finite().then_some(if text.starts_with('-') { -size } else { size })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_list_of_five_keys_is_sorted_as_by_the_standard_library() {
        for list in 0..5_u32.pow(5) {
            let mut items = [0, 1, 2, 3, 4].map(|place| (list / 5_u32.pow(place) % 5, place));
            let mut wanted = items;
            wanted.sort_by_key(|(key, _)| *key);
            items.compact_sort_by_key(|(key, _)| *key);
            assert_eq!(items, wanted);
        }
    }

    #[test]
    fn short_numbers_are_read_as_by_the_standard_library() {
        for text in "0 16 0.001 .5 5. -1.25 +3 2.02412E+11 1e-3 1e-999 1e999 inf NaN  . - e3 1e 1.2.3 --1 1x"
            .split(' ')
        {
            assert_eq!(parse_decimal(text), text.parse().ok().filter(|own: &f64| own.is_finite()), "{text}");
        }
    }
}
