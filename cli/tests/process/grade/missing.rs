//! Cells that stand for a missing value.

use super::class::*;

const MARKERS: &str = "#N/A|#NV|#DIV/0!|#¡VALOR!|#NAME?|#Н/Д|#ΤΙΜΗ!|'#REF!|#####|Err:502|Fehler:511|-1.#IND|n/a|N/A|NA|NaN|<NA>|NULL|\
                       None|\\N|k. A.|=SVERWEIS(A2)";

/// Grades a CSV file of `first_rows` plus one student row, built by `row`, for each `|`-separated missing-value placeholder in `markers`.
/// Returns the students' totals as text, omitting the added students whose total is `null`.
fn marks(name: &str, lesson: &str, first_rows: &str, markers: &str, row: impl Fn(&str) -> String) -> String {
    let folder = folder_with(name, lesson);
    let rows =
        markers.split('|').enumerate().map(|(index, own)| format!("{index}@example.org,X,{}", row(own)));
    folder.write("a.csv", with_links(&format!("{first_rows}\n{}", Vec::from_iter(rows).join("\n"))));
    let all = totals(&graded(&folder, "a.csv"));
    assert_eq!(all.matches("X: ").count(), markers.split('|').count());
    all.replace(", X: null", "")
}

#[test]
fn a_missing_id_gives_no_mark() {
    let link = hand_in_link("2001", &solutions(VARIED, "2001"));
    let first = format!("Email,Name,ID number,Link\n,A,2001.00,{link}\n,B,2002,{link}");
    let markers = format!("{MARKERS}|0|0.0|-999|#wert!|fehlt|brak danych|不明|2.001");
    assert_eq!(marks("missing-id", VARIED, &first, &markers, |own| format!("{own},{link}")), "A: 5, B: 0");
}

#[test]
fn a_user_name_may_look_like_a_marker() {
    let [ann, nan] = ["ann", "nan"].map(|id| hand_in_link(id, &solutions(VARIED, id)));
    let first = format!("Email,Name,Username,Link\n,A,ann,{ann}\n,Na,nan,{nan}\n,Bo,bo,");
    assert_eq!(
        marks("missing-user", VARIED, &first, MARKERS, |own| format!("{own},{ann}")),
        "A: 5, Na: 5, Bo: 0"
    );
}

#[test]
fn a_lost_answer_gives_no_mark_and_an_empty_one_zero() {
    let first = "Email,Name,Link\n,A,$1\n,B,\n,C,-\n,D,#raft";
    assert_eq!(marks("missing-answer", PLAIN, first, MARKERS, str::to_owned), "A: 1, B: 0, C: 0, D: 0");
}

#[test]
fn a_marker_is_noticed_in_any_layout_and_joins_no_students() {
    let folder = folder_with("missing-layouts", PLAIN);
    for (list, wanted) in [
        ("Name,Lösung\nA,#BEZUG!\nB,#BEZUG!", "A: null, B: null"),
        ("Name,Response 1,Response 2\nA,$1,#REF!\nB,$1 $2,#REF!", "A: null, B: 3"),
        ("Username,Name,Question,Answer\na,A,Q1,$1\na,A,Q2,#N/A", "A: null"),
        ("A,#N/A\nB,$1", "A: null, B: 1"),
        ("Name,Link,Feedback\nA,$1,#N/A\nB,,NA", "A: 1, B: 0"),
        ("Name,Email,Link\n#N/A,#N/A,$1\n#N/A,#N/A,$2", ": 1, : 2"),
        ("Name,Email,Link\nNA,NA,$1\nNA,NA,$2", "NA: 1, NA: 2"),
    ] {
        folder.write("a.csv", with_links(list));
        assert_eq!(totals(&graded(&folder, "a.csv")), wanted, "{list}");
    }
    folder.write("a.csv", with_links("Name,ID number,Link\nA,2001,$1\nC,#N/A,$2"));
    folder.write("roster.csv", "Name,ID number\nA,2001\nB,#N/A\nC,2003");
    assert_eq!(totals(&graded(&folder, "a.csv --roster roster.csv")), "A: 1, C: 2, B: null, C: null");
}

#[test]
fn an_error_in_any_column_of_a_worksheet_changes_no_mark() {
    let folder = folder_with("missing-worksheet", PLAIN);
    let marks = (0..11).map(|column| {
        let mut cells = Vec::from_iter("Participant 7,A,2001,New,,3.00,Yes,-,$1,-,".split(','));
        cells[column] = "#NV";
        let rows =
            format!("{WORKSHEET_HEADER}{}\nParticipant 8,B,2002,New,,3.00,Yes,-,$2,-,", cells.join(","));
        folder.write("a.csv", with_links(&rows));
        printed(&folder, "a.csv --marks moodle")
            .lines()
            .skip(1)
            .filter_map(|line| line.rsplit(',').next())
            .collect::<Vec<_>>()
            .join(" ")
    });
    assert_eq!(
        Vec::from_iter(marks),
        ["2", "1 2", "1 2", "1 2", "1 2", "1 2", "1 2", "1 2", "2", "2", "1 2"]
    );
}
