//! The mechanical mutants of a source.

use expect_test::expect;
use playground_program::mutants::Mutant;

#[test]
fn mutants_change_code_but_no_comment_or_string() {
    let source = r#"// a < b;
export default {
  durable: ["term", "log"],
  start(node) {
    const é = `${1 + 1} <`;
    if (node.term >= 2 && !node.done) {
      node.log("a + b;");
    }
    return node.a === 1 || node.b;
  },
};"#;
    let all = Mutant::all(source);
    let lines = all.iter().map(|own| format!("{} {}\n", own.line(source), own.describe(source)));
    expect![[r#"
        3 drops “"term",”
        3 drops “"log"”
        6 “node.term >= 2 && !node.done” becomes “true”
        6 “node.term >= 2 && !node.done” becomes “false”
        6 drops “node.term >= 2 &&”
        6 “node.term >= 2” becomes “node.term > 2”
        6 “node.term >= 2” becomes “node.term < 2”
        6 “2 && !node.done)” becomes “2 || !node.done)”
        6 drops “&& !node.done”
        6 “&& !node.done)” becomes “&& node.done)”
        7 drops “node.log("a + b;")”
        9 drops “return node.a === 1 || node.b”
        9 drops “node.a === 1 ||”
        9 “node.a === 1” becomes “node.a !== 1”
        9 “1 || node.b” becomes “1 && node.b”
        9 drops “|| node.b”
    "#]]
    .assert_eq(&String::from_iter(lines));
    assert_eq!(all[0].apply(source).lines().nth(2), Some(r#"  durable: [ "log"],"#));
}
