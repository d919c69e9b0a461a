//! The result of a sweep of all measures, as Markdown, CSV or JSON.

use crate::error::Result;
use crate::output::{Console, FormatOptions};
use crate::work::Partial;
use playground_service::metrics::{Row, Table};
use playground_service::sweep::json_number;
use serde_json::{Value, json};

pub(super) fn print(
    table: &Table,
    runs: u64,
    partial: Option<Partial>,
    wants_csv: bool,
    format: &FormatOptions,
    console: &mut Console<'_>,
) -> Result<()> {
    if let Some(partial) = partial {
        console.note(partial.notice().into());
    } else if table.rows.is_empty() {
        console.note("no run had anything to measure".into());
    }
    if wants_csv {
        return console.print_csv(&table.to_csv());
    }
    if format.wants_summary(console) {
        return console.print_user_text(&table.to_markdown());
    }
    let measure = |row: &Row| {
        json!({
            "id": row.id,
            "unit": row.unit.name(),
            "value": row.value.map(json_number),
            "by_group": Value::from_iter(row.by_group.iter().map(|value| value.map(json_number))),
            "theory": row.theory.map(json_number),
        })
    };
    let measures = Value::from_iter(table.rows.iter().map(measure));
    let mut result = json!({"runs": runs, "groups": table.groups, "measures": measures});
    if let Some(partial) = partial {
        result["partial"] = json!(partial);
    }
    console.print_json(result)
}
