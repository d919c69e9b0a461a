//! Links as editors, students and mail filters leave them.

use super::*;
use crate::homework::ROW_LINKS_MAX;

#[test]
fn a_link_is_found_however_it_is_wrapped() {
    let link = solution(1);
    let url = format!("https://a.example/v1.2/?lesson=week1.md&task=lose-write#{link}@48");
    let html = url.replace('&', "&amp;");
    let encoded = percent_encoding::utf8_percent_encode(&url, percent_encoding::NON_ALPHANUMERIC).to_string();
    let (head, tail) = url.split_at(url.len() - 30);
    for cell in [
        format!("<p><a href=\"{html}\">{html}</a></p>"),
        format!("<a href=\"{html}\">{head}…</a>"),
        format!("[my answer]({})", url.replace('_', "\\_")),
        format!("__{link}__"),
        format!("{link}Afterwards I crashed n1."),
        format!("{link}\\par}}"),
        format!("=HYPERLINK(\"{url}\";\"answer\")"),
        format!("With v1.2 I got this ({link}). Thanks!"),
        format!("https://filter.example/?url={encoded}&data=05"),
        format!("https://filter.example/?url={}", encoded.replace('%', "%25")),
        format!("https://filter.example/v2/url?u={}&d=Dw", encoded.replace('%', "-")),
        format!("https://filter.example/v3/__https://a.example/*{link}__;Iw!!"),
        format!("{head}\n{tail}"),
        format!("> {head}\n> {tail}"),
        format!("{head}=\n{tail}"),
        format!("{head}<br />{tail}"),
        format!("{head}<wbr>{tail}"),
        format!("{link}@1"),
    ] {
        let answer = only_answer(&cell);
        assert_eq!((answer.verdict, answer.notes), (Verdict::Pass, vec![]), "{cell}");
        assert_eq!(answer.link, Some(format!("{link}@48")), "{cell}");
    }
}

#[test]
fn a_link_is_joined_over_the_lines_of_a_plain_list() {
    let link = solution(1);
    let list =
        format!("{}\n{}\n{}@48\n$2\n{}\nStudent4\n", &link[..30], &link[30..60], &link[60..], &link[..30]);
    assert_eq!(outline(&grade(&list)), "1  pass | 4  pass | 5  fail | 6 Student4 fail");
}

#[test]
fn a_link_that_is_cut_off_anywhere_fails_with_that_cause() {
    let link = solution(1);
    let rows: String =
        (3..link.len()).map(|end| format!("Student {end},https://a.example/#{}\n", &link[..end])).collect();
    let results = grade(&format!("{rows}Student 0,$1"));
    let (whole, cut) = results.answers.split_last().unwrap();
    assert_eq!((whole.verdict, cut.len()), (Verdict::Pass, link.len() - 3));
    for answer in cut {
        assert!(answer.verdict == Verdict::Fail && answer.problems[0].contains("cut short"), "{answer:?}");
    }
}

#[test]
fn a_scenarios_address_does_not_pass() {
    for (cell, address) in [
        ("https://a.example/?goal=lost%20write#primary-backup/lost-write@97", "primary-backup/lost-write"),
        ("primary-backup/ok-and-lost", "primary-backup/ok-and-lost"),
        ("See #primary-backup.", "primary-backup"),
    ] {
        let answer = only_answer(cell);
        assert_eq!((answer.verdict, answer.link), (Verdict::Fail, None));
        assert_eq!(
            answer.problems,
            [format!("#{address} is a scenario's address, not the student's own run")]
        );
    }
    assert_eq!(
        only_answer("I was ill. Mail dev1.students@example.org #unlucky").problems,
        ["the row has no link to a run"]
    );
}

#[test]
fn the_questions_own_link_is_passed_over() {
    let failed = link_of(&format!("{START}crash n2"));
    for question in [link_of(START), "https://a.example/#primary-backup".into()] {
        for cell in [format!("{question} {failed}"), format!("{failed} {question}")] {
            let answer = only_answer(&cell);
            assert_eq!((answer.faults, answer.notes), (Some(1), vec![]), "{cell}");
        }
    }
}

#[test]
fn the_best_of_several_links_counts_up_to_a_limit() {
    let answer = only_answer(&format!("$1 or {}", link_of(&format!("{START}crash n2"))));
    assert_eq!(answer.verdict, Verdict::Pass);
    assert_eq!(answer.notes, ["the row has 2 links for this task, and the best counts"]);
    let many: Vec<_> = (0..=ROW_LINKS_MAX as u32).map(solution).collect();
    assert_eq!(only_answer(&many.join(" ")).notes[0], "only the first 100 links of the row were read");
}
