//! Table tests: a snapshot file with one case a line, and its expected result after `=>`.

use expect_test::expect_file;

/// Checks that `answer` returns the recorded result for each case in `testdata/{file}` of a protocol's folder.
pub(crate) fn check_table(folder: &str, file: &str, answer: impl Fn(&str) -> String) {
    let path = super::protocol_folder(folder).join("testdata").join(file);
    let snapshot = expect_file![&path];
    let table = snapshot.data();
    // A missing file reads as an empty table, which would pass.
    assert!(!table.is_empty(), "{} is missing or empty", path.display());
    let mut actual = String::new();
    for line in table.lines() {
        let case = line.split("=>").next().unwrap_or_default().trim_end();
        if case.is_empty() || case.starts_with('#') {
            actual += case;
        } else {
            actual += &format!("{case} => {}", answer(case));
        }
        actual += "\n";
    }
    snapshot.assert_eq(&actual);
}

/// Parses an integer, ignoring surrounding whitespace. Panics if `text` is not a number.
pub(crate) fn number(text: &str) -> u64 {
    text.trim().parse().unwrap_or_else(|_| panic!("“{text}” is no number"))
}
