//! Recognises the markers for a missing value that spreadsheets, databases and people write in a cell.

/// Maximum length, in bytes, of a cell that can be recognised as a missing-value placeholder such as `N/A`.
const MARKER_BYTES_MAX: usize = 60;
/// Missing-value placeholders written by software, separated by `|`. Matched case-sensitively, since “Na”, “Nan” and “Null” are people's names.
const EXPORTED: &str = "NA|NaN|NAN|nan|NaT|NULL|null|None|NONE|nil|undefined|missing|Loading...";
/// Missing-value placeholders that cannot be mistaken for a person's name. Listed in lower case, without spaces or a final full stop.
const ABBREVIATIONS: &str = "n/a|n.a|<na>|\\n|-nan|(null)|<null>|[null]|(blank)|(empty)|(leer)|(vide)|#error|#n/a|\
                             k.a|n.v|n/v|n/d|n.d|s/o|s/d|n/b|n.v.t|н/д";
/// Additional placeholders for a missing student id, in the same format as [`ABBREVIATIONS`].
/// Includes `0`, which a spreadsheet lookup returns for an empty cell.
const ID_MARKERS: &str = "0|-1|-99|-999|-9999|na|nan|null|none|missing|unknown|tbd|error|false|anonymous";

/// Returns whether `cell` is a spreadsheet error such as `#N/A`, `#¡DIV/0!`, `#ЗНАЧ!`, `###` (column too narrow) or LibreOffice's
/// `Err:502`. Error names are localised, so they are matched by pattern.
pub(super) fn is_error(cell: &str) -> bool {
    let Some(cell) = marker_text(cell) else { return false };
    if let Some(name) = cell.trim_start_matches('-').trim_start_matches("1.").strip_prefix(['#', '＃']) {
        // `#1001` is an id, and `#raft` an address.
        return !name.is_empty()
            && !name.contains(|letter| matches!(letter, '1'..='9'))
            && !name.contains(char::is_lowercase);
    }
    cell.split_once(':').is_some_and(|(word, code)| {
        word.trim_end().chars().all(char::is_alphabetic)
            && matches!(code.as_bytes(), [b'5', b'0'..=b'4', b'0'..=b'9'])
    })
}

/// Returns whether `cell` is a spreadsheet error, a missing-value placeholder such as `N/A`, or an unevaluated formula.
pub(super) fn is_missing(cell: &str) -> bool {
    let function = cell.strip_prefix('=').and_then(|formula| formula.split_once('('));
    is_error(cell)
        || function.is_some_and(|(name, _)| name != "HYPERLINK" && name.chars().all(char::is_alphabetic))
        || marker_text(cell)
            .is_some_and(|cell| EXPORTED.split('|').any(|own| own == cell) || is_among(cell, ABBREVIATIONS))
}

/// Returns whether `cell` is a placeholder, such as `N/A` or `0`, for a missing student id or email address.
pub(super) fn is_missing_id(cell: &str) -> bool {
    is_missing(cell)
        || marker_text(cell).is_some_and(|cell| is_among(cell, ID_MARKERS) || is_error(&cell.to_uppercase()))
}

/// Strips whitespace, quotes and any leading `'` or `=` from `cell`. Returns `None` if the rest is longer than `MARKER_BYTES_MAX`.
fn marker_text(cell: &str) -> Option<&str> {
    let cell = cell.trim().trim_start_matches(['\'', '=']).trim_matches('"');
    (cell.len() <= MARKER_BYTES_MAX).then_some(cell)
}

fn is_among(cell: &str, markers: &str) -> bool {
    let cell = cell.trim_end_matches('.').replace(' ', "").to_lowercase();
    markers.split('|').any(|own| own == cell)
}
