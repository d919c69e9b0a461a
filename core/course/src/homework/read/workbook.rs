//! Reads the table in an `.xlsx` workbook.

use super::archive::{Archive, unreadable};
use super::table::{self, COLUMNS_MAX, Row, TABLE_ROWS_MAX, Table};
use crate::homework::label::label;
use crate::homework::links::VERSION;
use crate::homework::{ARCHIVE_BYTES_MAX, LIST_BYTES_MAX};
use calamine::{Data, Reader, SheetType, SheetVisible, Xlsx, XlsxFormulaMetadata};
use std::collections::BTreeMap;
use std::io::Cursor;

/// Maximum number of visible sheets.
const SHEETS_MAX: usize = 32;

/// Returns the visible sheet that has links, or else the first that is not empty.
pub(super) fn parse(bytes: &[u8], archive: &mut Archive<'_>) -> Result<Table, String> {
    // The library unpacks without a limit, so the parts are measured first.
    if archive.unpack(ARCHIVE_BYTES_MAX)?.iter().any(|part| overstates_strings(&part.bytes)) {
        return Err(unreadable("it declares more strings than it holds"));
    }
    let mut workbook = Xlsx::new(Cursor::new(bytes)).map_err(unreadable)?;
    let mut sheets = workbook.sheets_metadata().to_vec();
    sheets.retain(|sheet| sheet.visible == SheetVisible::Visible && sheet.typ == SheetType::WorkSheet);
    if sheets.len() > SHEETS_MAX {
        return Err(format!(
            "has more than {SHEETS_MAX} sheets: save the one with the answers as “CSV UTF-8”"
        ));
    }
    let has_links = |rows: &[Row]| rows.iter().any(|row| row.cells.as_slice().contains(VERSION));
    let (mut name, mut rows) = (String::new(), vec![]);
    for sheet in &sheets {
        let (own_name, own) = (label(&sheet.name), read_sheet(&mut workbook, &sheet.name)?);
        if has_links(&own) && has_links(&rows) {
            return Err(format!(
                "has links in the sheets “{name}” and “{own_name}”: hide all but the one to grade"
            ));
        }
        if has_links(&own) || rows.is_empty() {
            (name, rows) = (own_name, own);
        }
    }
    let notes = Vec::from_iter((sheets.len() > 1).then(|| format!("The sheet “{name}” was read.")));
    Ok(Table { delimiter: b',', rows, unclosed_quotes: vec![], notes })
}

/// Returns whether a part declares more shared strings than fit in it. The library reserves memory for that number.
fn overstates_strings(part: &[u8]) -> bool {
    String::from_utf8_lossy(part).split("uniqueCount").skip(1).any(|rest| {
        let value = rest.split(['"', '\'']).nth(1).and_then(|value| value.parse::<u64>().ok());
        value.is_some_and(|count| count > (part.len() / "<si/>".len()) as u64)
    })
}

/// Reads the rows of the worksheet `name`. Streams the cells, because loading the sheet as a full grid would take huge amounts of
/// memory if two cells were far apart.
fn read_sheet(workbook: &mut Xlsx<Cursor<&[u8]>>, name: &str) -> Result<Vec<Row>, String> {
    let mut targets = BTreeMap::new();
    for link in workbook.hyperlinks_by_sheet_name(name).map_err(unreadable)? {
        let parts: Vec<_> = link.target.into_iter().chain(link.location).collect();
        targets.insert(link.range.start, parts.join("#"));
    }
    let mut reader = workbook.worksheet_cells_reader(name).map_err(unreadable)?;
    let (mut rows, mut size) = (Vec::<Row>::new(), 0);
    while let Some(cell) = reader.next_cell_with_formula_metadata().map_err(unreadable)? {
        let (line, column) = (cell.pos.0.saturating_add(1), cell.pos.1 as usize);
        let mut text = match Data::from(cell.value) {
            // A library that writes a workbook does not compute its formulas.
            Data::Empty if cell.formula.is_some() => "#N/A".into(),
            value => text_of(value),
        };
        let target = match cell.formula {
            Some(XlsxFormulaMetadata::Normal { formula }) if formula.starts_with("HYPERLINK") => {
                Some(formula)
            }
            _ => targets.remove(&cell.pos).filter(|_| !text.is_empty()),
        };
        if let Some(target) = target.filter(|target| target.contains(VERSION) && !text.contains(VERSION)) {
            text = format!("{text} {target}");
        }
        if text.trim().is_empty() {
            continue;
        }
        let mut row =
            rows.pop_if(|row| row.line == line).unwrap_or_else(|| Row { line, cells: Default::default() });
        if column >= COLUMNS_MAX {
            return Err(table::too_wide());
        }
        let gap =
            column.checked_sub(row.cells.len()).ok_or_else(|| unreadable("its cells are out of order"))?;
        row.cells.extend(std::iter::repeat_n("", gap).chain([text.as_str()]));
        rows.push(row);
        size += gap + text.len();
        if size > LIST_BYTES_MAX {
            return Err(table::too_large());
        }
        if rows.len() > TABLE_ROWS_MAX {
            return Err(table::too_long());
        }
    }
    // A sheet has no short rows, only empty cells.
    let width = rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
    rows.iter_mut().for_each(|row| row.cells.extend(std::iter::repeat_n("", width - row.cells.len())));
    Ok(rows)
}

fn text_of(value: Data) -> String {
    match value {
        Data::DateTime(time) => {
            let (year, month, day, hour, minute, ..) = time.to_ymd_hms_milli();
            format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}")
        }
        other => other.to_string(),
    }
}
