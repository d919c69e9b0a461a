//! Folders, archives and workbooks.

use super::class::*;
use playground_course::homework::{ARCHIVE_BYTES_MAX, FILE_BYTES_MAX};

/// Returns a workbook with one sheet, given the content of its `worksheet` element and its shared strings.
fn workbook(sheet: &str, strings: &str) -> Vec<u8> {
    const RELATIONS: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let relation = |kind: &str, target: &str| {
        format!(
            r#"<Relationships><Relationship Id="r1" Type="{RELATIONS}/{kind}" Target="{target}"/></Relationships>"#
        )
    };
    zipped(&[
        ("_rels/.rels", relation("officeDocument", "xl/workbook.xml")),
        ("xl/_rels/workbook.xml.rels", relation("worksheet", "worksheets/a.xml")),
        ("xl/worksheets/_rels/a.xml.rels", relation("hyperlink", &with_links("$2"))),
        (
            "xl/workbook.xml",
            format!(
                r#"<workbook xmlns:r="{RELATIONS}"><sheets><sheet name="A" r:id="r1"/></sheets></workbook>"#
            ),
        ),
        (
            "xl/worksheets/a.xml",
            format!(r#"<worksheet xmlns:r="{RELATIONS}">{}</worksheet>"#, with_links(sheet)),
        ),
        ("xl/sharedStrings.xml", with_links(strings)),
    ])
}

#[test]
fn a_workbook_gives_text_numbers_and_the_targets_of_links() {
    let folder = folder_with("grade-workbook", PLAIN);
    let strings =
        ["ID number", "Link", "$1", "my run"].map(|text| format!("<si><t>{text}</t></si>")).concat();
    let sheet = r#"<sheetData>
        <row><c r="A1" t="s"><v>0</v></c><c r="C1" t="s"><v>1</v></c></row>
        <row><c r="A2"><v>2.02600000001E11</v></c><c r="C2" t="s"><v>2</v></c></row>
        <row><c r="A3"><v>2</v></c><c r="C3" t="s"><v>3</v></c></row>
        <row><c r="A1000000"><v>3</v></c><c r="C1000000" t="str"><f>HYPERLINK("$1","run")</f><v>run</v></c></row>
        </sheetData><hyperlinks><hyperlink ref="C3" r:id="r1"/></hyperlinks>"#;
    folder.write("a.xlsx", workbook(sheet, &format!("<sst>{strings}</sst>")));
    assert_eq!(
        printed(&folder, "a.xlsx --marks totals"),
        "\u{feff}Student,ID,Email,Task depose,Task crash,Total,Out of\n,202600000001,,1,0,1,3\n,2,,0,2,2,3\n,3,,1,0,1,3\n"
    );
}

#[test]
fn a_folder_and_its_archive_give_the_same_results() {
    let folder = folder_with("grade-folder", PLAIN);
    let files = [
        ("in/A 1001.txt", "$1"),
        ("in/B/one.txt", "$1"),
        ("in/B/two.url", "[InternetShortcut]\r\nURL=$2\r\n"),
        ("in/C.txt", "I was ill."),
        ("in/D.pdf", "%PDF-1.7"),
        ("in/E.txt", &" ".repeat(FILE_BYTES_MAX + 1)),
        ("in/.DS_Store", ""),
        ("__MACOSX/in/._C.txt", ""),
    ];
    let files = files.map(|(name, text)| (name, with_links(text)));
    files.iter().for_each(|(name, text)| folder.write(name, text));
    folder.write("in.zip", zipped(&files));
    let result = graded(&folder, "in");
    assert_eq!(totals(&result), "A 1001: 1, B: 3, C: 0, D: null, E: null");
    assert_eq!(result["marks"][0]["student"]["id"], "1001");
    assert_eq!(result, graded(&folder, "in.zip"));
}

#[test]
fn a_list_alone_in_an_archive_is_not_one_students_file() {
    let folder = folder_with("grade-zipped-list", PLAIN);
    folder.write("a.zip", zipped(&[("Form.csv", with_links("Name,Link\nA,$1\nB,"))]));
    assert_eq!(totals(&graded(&folder, "a.zip")), "A: 1, B: 0");
}

#[test]
fn a_small_file_cannot_unpack_beyond_the_limits() {
    let folder = folder_with("grade-unpacking", PLAIN);
    let text = "a".repeat(FILE_BYTES_MAX);
    let parts: Vec<_> =
        (0..=ARCHIVE_BYTES_MAX / FILE_BYTES_MAX).map(|index| (index.to_string(), &text)).collect();
    let row = |cells: &str| format!("<sheetData><row>{cells}</row></sheetData>");
    for (bytes, wanted) in [
        (zipped(&parts), "holds more than 64 MiB"),
        (
            workbook(
                &row(&r#"<c t="s"><v>0</v></c>"#.repeat(9)),
                &format!("<sst><si><t>{text}</t></si></sst>"),
            ),
            "is larger than 8 MiB",
        ),
        (workbook(&row(r#"<c r="XFD1"><v>1</v></c>"#), "<sst></sst>"), "has more than 1000 columns"),
        (workbook("", r#"<sst uniqueCount="999999999999"></sst>"#), "declares more strings than it holds"),
        (workbook(&row(r#"<c t="s"><v>7</v></c>"#), "<sst></sst>"), "cannot be read"),
        (zipped(&[("mimetype", "")]), "no .xlsx workbook"),
    ] {
        folder.write("a.zip", bytes);
        let refusal = folder.refusal("grade a.md a.zip");
        assert!(refusal.contains(wanted), "{refusal}");
    }
}

#[test]
fn a_file_counts_only_for_its_owner() {
    let folder = folder_with("grade-owners", PLAIN);
    for (names, wanted) in [
        (["A/answer.txt", "B/feedback.txt"], "A: 1, B: null"),
        (["G/1001.txt", "H/1002.txt"], "G/1001: 1, H/1002: 2"),
        (["A/2026.txt", "B/2026.txt"], "A/2026: 1, B/2026: 2"),
        (["HW_aa_attempt_2026-10-05-09-00-00.txt", "HW_aa_attempt_2026-10-05-09-00-00_run.txt"], "HW_aa: 3"),
        (
            ["HW_a_c_attempt_2026-10-05-09-00-00.txt", "HW_b_c_attempt_2026-10-05-09-00-00.txt"],
            "HW_a_c: 1, HW_b_c: 2",
        ),
        (["1001_12_10_2026.txt", "team_103_101_text.html"], "1001_12_10_2026: 1, team_103: 2"),
    ] {
        folder.write("a.zip", zipped(&[(names[0], with_links("$1")), (names[1], with_links("$2"))]));
        assert_eq!(totals(&graded(&folder, "a.zip")), wanted);
    }
}

#[test]
fn a_workbooks_errors_and_uncomputed_formulas_give_no_mark() {
    let folder = folder_with("grade-workbook-errors", PLAIN);
    let sheet = r#"<sheetData>
        <row><c t="str"><v>Name</v></c><c t="str"><v>Link</v></c></row>
        <row><c t="str"><v>A</v></c><c t="str"><v>$1</v></c></row>
        <row><c t="str"><v>B</v></c><c t="e"><f>Z3</f><v>#REF!</v></c></row>
        <row><c t="str"><v>C</v></c><c><f>Z4</f><v></v></c></row>
        <row><c t="str"><v>D</v></c><c t="str"><f>Z5</f><v></v></c></row>
        </sheetData>"#;
    folder.write("a.xlsx", workbook(sheet, "<sst></sst>"));
    assert_eq!(totals(&graded(&folder, "a.xlsx")), "A: 1, B: null, C: null, D: 0");
}
