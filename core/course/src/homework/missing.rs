//! Recognises the markers for a missing value that spreadsheets, databases and people write in a cell.

/// Maximum length of a marker, in bytes.
const MARKER_BYTES_MAX: usize = 60;
/// Markers that programs write. They are case-sensitive, since “Na”, “Nan” and “Null” are people's names.
const EXPORTED: &str = "NA|NaN|NAN|nan|NaT|NULL|null|None|NONE|nil|undefined|missing|Loading...";
/// Markers that cannot be mistaken for a name. They are listed in lower case, without spaces or a final full stop.
const ABBREVIATIONS: &str = "n/a|n.a|<na>|\\n|-nan|(null)|<null>|[null]|(blank)|(empty)|(leer)|(vide)|#error|#n/a|\
                             k.a|n.v|n/v|n/d|n.d|s/o|s/d|n/b|n.v.t|н/д";
/// Further markers for a missing id, spelled like [`ABBREVIATIONS`]. A spreadsheet's lookup of an empty cell gives 0.
const ID_MARKERS: &str = "0|-1|-99|-999|-9999|na|nan|null|none|missing|unknown|tbd|error|false|anonymous";

/// Returns whether a cell is a spreadsheet's error value. Error values are translated, so they are recognised by their form:
/// `#N/A`, `#¡DIV/0!`, `#ЗНАЧ!`, the `###` of a narrow column, or LibreOffice's `Err:502`.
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

/// Returns whether a cell is an error value, a marker for a missing value, or a formula that was not computed.
pub(super) fn is_missing(cell: &str) -> bool {
    let function = cell.strip_prefix('=').and_then(|formula| formula.split_once('('));
    is_error(cell)
        || function.is_some_and(|(name, _)| name != "HYPERLINK" && name.chars().all(char::is_alphabetic))
        || marker_text(cell)
            .is_some_and(|cell| EXPORTED.split('|').any(|own| own == cell) || is_among(cell, ABBREVIATIONS))
}

/// Returns whether a cell stands for a missing id or address.
pub(super) fn is_missing_id(cell: &str) -> bool {
    is_missing(cell)
        || marker_text(cell).is_some_and(|cell| is_among(cell, ID_MARKERS) || is_error(&cell.to_uppercase()))
}

/// Returns a cell without its quotes and leading `'` or `=`; `None` if the cell is too long to be a marker.
fn marker_text(cell: &str) -> Option<&str> {
    let cell = cell.trim().trim_start_matches(['\'', '=']).trim_matches('"');
    (cell.len() <= MARKER_BYTES_MAX).then_some(cell)
}

fn is_among(cell: &str, markers: &str) -> bool {
    let cell = cell.trim_end_matches('.').replace(' ', "").to_lowercase();
    markers.split('|').any(|own| own == cell)
}
