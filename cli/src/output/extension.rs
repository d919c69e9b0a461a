//! Notices a file whose extension contradicts its format. The format stays, because a script may depend on it.

use std::path::Path;

/// Space-separated file extensions that imply a particular format. Other extensions are accepted for any output format.
const KNOWN: &str = "csv doc docx edn gif gz htm html jpeg jpg json jsonl log md mmd ndjson ods odt pdf png pptx svg \
                     tex toml tsv txt webp xls xlsx xml yaml yml zip";

/// Returns a warning if the extension of `path` does not match the format written to it. `format` is itself an extension, such as `csv`.
pub(crate) fn mismatch(path: &Path, format: &str) -> Option<String> {
    let extension = path.extension()?.to_str()?.to_lowercase();
    let fits = match extension.as_str() {
        "txt" | "log" => !matches!(format, "gif" | "gz" | "pdf" | "png"),
        "md" => format == "txt",
        "jsonl" | "ndjson" => format == "json",
        other => other == format || !KNOWN.split(' ').any(|known| known == other),
    };
    let content = match format {
        "txt" | "log" | "mmd" => "plain text".into(),
        "gz" => "compressed data".into(),
        _ => format.to_uppercase(),
    };
    let name = path.display();
    (!fits).then(|| {
        format!("“{name}” gets {content}, though its name ends in .{extension}: use .{format}, or see --help for any other formats")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_extension_of_another_format_gets_a_note() {
        let has_note = |(name, format)| mismatch(Path::new(name), format).is_some();
        let wrong =
            [("a.CSV", "json"), ("a.xlsx", "csv"), ("a.json", "txt"), ("a.png", "svg"), ("a.txt", "gz")];
        assert_eq!(wrong.map(has_note), [true; 5]);
        let right = [
            ("a.CSV", "csv"),
            ("a.jsonl", "json"),
            ("a.md", "txt"),
            ("a.txt", "json"),
            ("a.1", "gz"),
            ("a", "csv"),
        ];
        assert_eq!(right.map(has_note), [false; 6]);
    }
}
