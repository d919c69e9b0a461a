//! A lesson's prose: dialects of Markdown, encodings, writing systems and formulas.

use crate::checked;
use crate::handout::{RUN, handout};
use playground_course::lesson::{Checked, Prose, Tag, is_right_to_left};

/// Writes each element other than a paragraph as `Tag[content]`.
fn outline(prose: &[Prose]) -> String {
    let part = |part: &Prose| match part {
        Prose::Text(text) => text.clone(),
        Prose::Element(Tag::Paragraph, content) => outline(content),
        Prose::Element(Tag::Math(name, _), content) => format!("{name}[{}]", outline(content)),
        Prose::Element(tag, content) => format!("{tag:?}[{}]", outline(content)),
    };
    prose.iter().map(part).collect()
}

/// Checks how some prose is read, in a lesson and in its handout.
#[track_caller]
fn reads(text: &str, wanted: &str) {
    let markdown = format!("# T\n{RUN}\n{text}\n");
    let Checked { lesson, diagnostics } = checked(&markdown);
    assert_eq!((outline(&lesson.unwrap().pages[0].prose).as_str(), diagnostics), (wanted, vec![]));
    handout(&markdown);
}

#[test]
fn the_title_and_the_language_are_read_as_pandoc_writes_them() {
    for (top, title, language) in [
        ("# Week 1 {#solution .unnumbered}", "Week 1", None),
        ("# Quorums {R=2}", "Quorums {R=2}", None),
        ("% Week 1\n% Author", "Week 1", None),
        ("---\nlang: zh_Hans\ntitle: \"1: *Raft*\n  \\\"now\\\"\"\n---", "1: Raft \"now\"", Some("zh-Hans")),
        ("---\nlang: German\n---\n# A", "A", None),
    ] {
        let lesson = checked(&format!("{top}\n\n{RUN}")).lesson.unwrap();
        assert_eq!((lesson.title.as_str(), lesson.language.as_deref()), (title, language));
    }
}

#[test]
fn what_pandoc_and_obsidian_add_is_read() {
    reads("::: note\n~~a~~\n:::", "Struck[a]");
    reads("> [!NOTE]\n> a", "Quote[Strong[Note]Break[]a]");
    reads("> [!tip]+ A *b*", "Quote[Strong[A Emphasis[b]]]");
    reads("![[a b.png|300]] ![c](d.png){width=\"50%\"}", "Image(\"a b.png\")[] Image(\"d.png\")[c]");
    reads(
        "  a      b\n  ------ ---\n  多数   2",
        "Table[TableHead[TableCell[a]TableCell[b]]TableRow[TableCell[多数]TableCell[2]]]",
    );
}

#[test]
fn a_mistake_keeps_its_position_after_comments_and_in_a_quote() {
    let markdown = format!("---\ntitle: T\n---\n%%\n\n%% $5 <b>\n{RUN}> ```stop\n> crash n9\n> ```");
    let positions: Vec<_> = checked(&markdown).diagnostics.iter().map(|own| (own.line, own.column)).collect();
    assert_eq!(positions, [(6, 7), (12, 9)]);
}

#[test]
fn chinese_needs_no_spaces_around_emphasis_and_gets_none_at_line_ends() {
    reads("**法定人数（quorum）**的", "Strong[法定人数（quorum）]的");
    reads("是*“多数”*的，**注意：**Raft", "是Emphasis[“多数”]的，Strong[注意：]Raft");
    reads("用**`n1`**和`）**的`", "用Strong[Code[n1]]和Code[）**的]");
    reads("多\n数\n**派**\n的。\nRaft\nis\n好", "多数Strong[派]的。Raft is 好");
    reads("**정족수(quorum)**는\n과반수", "Strong[정족수(quorum)]는 과반수");
}

#[test]
fn the_direction_does_not_depend_on_the_first_word() {
    assert!(is_right_to_left("n1 הוא הראשי.", None));
    assert!(!is_right_to_left("שלום is a Hebrew word.", Some("es-AR")));
    assert!(is_right_to_left("Raft, Paxos, Zab و PBFT", Some("ar-EG")));
    assert!(!is_right_to_left("An English quotation.", Some("he")));
}

#[test]
fn formulas_become_mathml() {
    reads("$a<b$", "math[mi[a]mo[<]mi[b]]");
    reads("$5, or $2f$", "$5, or math[mn[2]mi[f]]");
    reads("$5，公式$x$的", "$5，公式math[mi[x]]的");
    for text in ["$\\frac n2$", "$`\\frac n2`$", "$$\n\\frac{n}{2}\n$$", "``` math\n\\frac n2\n```"] {
        reads(text, "math[mfrac[mi[n]mn[2]]]");
    }
}

#[test]
fn prices_stay_text() {
    for text in
        ["$5 and $6", "$5-$6", "$5/$6/$7", "5$ or 6$", "5$,6$", "US$5，US$6", "$HOME/$USER", "$5 (in $)"]
    {
        reads(text, text);
    }
    reads("$5 *or*$6, \\$x\\$", "$5 Emphasis[or]$6, $x$");
}

#[test]
fn the_commands_of_stored_formulas_are_known() {
    reads(r"$\RR \centerdot \euro$", "math[mi[ℝ]mo[∙]mi[€]]");
    for tex in [
        r"\widetilde{x}",
        r"\widecheck{x}",
        r"\wideparen{xy}",
        r"\odv{x}{t}",
        r"a \iff b \ldots \pmod{2}",
        r"\begin{matrix} a \\let \end{matrix}",
    ] {
        assert!(checked(&format!("# T\n{RUN}${tex}$")).diagnostics.is_empty(), "{tex}");
    }
}

#[test]
fn markup_in_a_formula_stays_text() {
    reads("$\\text{</mtext><b>}$", "math[mtext[</mtext><b>]]");
}

#[test]
fn a_formula_that_is_wrong_or_too_large_is_shown_as_typed() {
    let nested = format!("{}x{}", "{".repeat(21), "}".repeat(21));
    for tex in [
        "\\href{javascript:a}{b}",
        "\\def\\a{\\a}\\a",
        "\\def\\a{\\sqrt\\a}\\a",
        "\\newcommand{\\a}{\\sqrt\\a}\\a",
        "\\frac1",
        "x ^ \\limits #",
        &nested,
        &"x".repeat(2_001),
        &("\\sqrt".repeat(100) + "2"),
    ] {
        let Checked { lesson, diagnostics } = checked(&format!("# T\n{RUN}${tex}$"));
        assert_eq!(outline(&lesson.unwrap().pages[0].prose), format!("${tex}$"));
        assert!(
            diagnostics[0].to_string().starts_with("line 6, column 1: this formula is shown as text: "),
            "{tex}"
        );
    }
}

#[test]
fn an_exercise_is_a_picture_unless_it_cannot_be_read() {
    reads("```exercise-raft\nS1: 1 2\n```", "Exercise(Raft)[S1: 1 2\n]");
    reads("```exercise\nProve it.\n```", "CodeBlock[Prove it.\n]");
    let Checked { lesson, diagnostics } = checked(&format!("# T\n{RUN}\n```exercise-raft\nS1: x\n```\n"));
    assert_eq!(outline(&lesson.unwrap().pages[0].prose), "CodeBlock[S1: x\n]");
    assert!(
        diagnostics[0].text.starts_with("this exercise is shown as code: in its line 1, column 5: "),
        "{diagnostics:?}"
    );
}
