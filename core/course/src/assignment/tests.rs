use super::*;
use crate::catalogue;
use crate::lesson::{LESSON_BYTES_MAX, Lesson, StudentId, check_for, without_solutions};

const LESSON: &str = "# Raft's \\*leader\\*

An introduction.

```run
homework-vary: s from 1 to 1000000
protocol raft
seed {s}
until there is a leader
```

```task
question: Remove the leader.
goal: there is no leader
solution: crash leader
```

The answer was a crash.

```predict
question: Is there a leader
  a little later?
option: Yes => there is a leader
option: No => otherwise
run 200 ms
```

The cluster is calm. <!-- A note. -->

```task
question: Remove the leader now.
goal: there is no leader
hint: Who sends
  heartbeats?
solution: crash leader
```

A crash again.
";

/// The homework for the second task of `LESSON`.
const SECOND: &str = "---
quorum-homework: 1
title: 'Raft''s \\*leader\\*'
---

```run
vary: s from 1 to 1000000
protocol raft
seed {s}
until there is a leader
```

```stop
run 200 ms
```

The cluster is calm.

```task
id: 2
question: Remove the leader now.
goal: there is no leader
```
";

/// `SECOND` in version 1 of the link. Lecturers keep such links, so this text must never change.
const PINNED: &str = "homework/v1.eNpNz8FqwzAMBuC7nuK_BQouSY9-jLJjDzGJupjaVifLLWPs3Zekg01Hof_7kXOOPppoy26RzE_Rm8dAFi2xR3cOV-u6isshcZhZL4eO3BqhcRy1FXoE_fSouKpkDDDB0O9DdxWTSRJ0Jagyz_iq39SKxQRbWBmxIuDlbt6OVpM7rTJOfY9cX_u3hTGlVo11C00h5eN-baHeKM4ep_UJrhaleJw5y4O3jl8cRZ5HepeQ_F9zkf_VPyb7VPc";

fn homework(selection: &str) -> Result<String, String> {
    derive(LESSON, &Selection::parse(selection)?)
}

fn played(markdown: &str, student: &str) -> Lesson {
    let checked = check_for(catalogue(), markdown, StudentId::parse(student).ok().as_ref(), &mut |_| ());
    assert_eq!(checked.first_error(), None);
    checked.lesson.unwrap()
}

#[test]
fn homework_has_only_the_picked_task_with_its_run_and_its_page() {
    assert_eq!(homework("2").unwrap(), SECOND);
    let lesson = played(SECOND, "");
    assert_eq!(lesson.title, "Homework: Raft's *leader*");
    assert_eq!(lesson.pages.len(), 2);
    assert!(played(&without_solutions(SECOND).unwrap(), "").is_homework);
}

#[test]
fn a_title_says_homework_only_once() {
    for title in ["Homework: leaders", "Week 2 homework"] {
        let markdown = SECOND.replace("Raft''s \\*leader\\*", title);
        assert_eq!(played(&markdown, "").title, title);
    }
}

#[test]
fn hints_are_kept_on_request_and_deriving_again_changes_nothing() {
    let both = homework("1,2.hints").unwrap();
    assert!(both.contains("An introduction.") && !both.contains("crash"), "{both}");
    assert_eq!(played(&both, "").tasks().last().unwrap().hints, ["Who sends heartbeats?"]);
    assert_eq!(derive(&both, &Selection { tasks: vec![], has_hints: true, revision: None }).unwrap(), both);
}

#[test]
fn a_homework_variable_has_its_first_value_outside_homework() {
    let start =
        |markdown: &str, student: &str| played(markdown, student).tasks().last().unwrap().start.clone();
    assert!(!played(LESSON, "ada").is_varied());
    assert_eq!(start(LESSON, "ada"), start(SECOND, ""));
    assert_ne!(start(SECOND, "ada"), start(SECOND, "bob"));
    assert_eq!(start(&with_homework_variants(LESSON), "ada"), start(SECOND, "ada"));
}

#[test]
fn homework_names_its_student_even_if_nothing_varies() {
    let fixed = SECOND.replace("vary: s from 1 to 1000000\n", "").replace("{s}", "1");
    assert_eq!(played(&fixed, "Ada").student, StudentId::parse("ada").ok());
}

#[test]
fn an_unknown_task_and_a_lesson_without_tasks_are_errors() {
    assert_eq!(homework("1,x").unwrap_err(), "the lesson has no task “x”: wanted one of 1, 2");
    let error = derive("# A\n```run\nprotocol raft\n```\n", &Selection::default()).unwrap_err();
    assert!(error.starts_with("the lesson has no tasks"), "{error}");
}

#[test]
fn pinned_links_keep_their_meaning() {
    let carried = Link::Carried { markdown: SECOND.into() };
    assert_eq!(Link::parse(&format!(" https://example.org/?page=1#{PINNED}\n")), Some(Ok(carried)));
    assert_eq!(id_of(SECOND), "6a0b93df");
    let selection =
        Selection { tasks: vec!["1".into(), "no-leader".into()], has_hints: true, revision: None };
    assert_eq!(selection.to_string(), "1,no-leader.hints");
    assert_eq!(
        Link::parse("https://example.org/?homework=1%2Cno-leader.hints&lesson=course/raft.md"),
        Some(Ok(Link::Hosted { lesson: "course/raft.md".into(), selection }))
    );
    assert_eq!(Link::parse("https://example.org/?lesson=course/raft.md"), None);
    assert_eq!(Link::parse(LESSON), None);
}

#[test]
fn a_homework_link_is_found_however_it_is_wrapped() {
    const SITE: &str = "https://example.org/play/";
    let selection = Selection::parse("1,b.hints").unwrap();
    let hosted = Link::Hosted { lesson: "week #3 & v1_.md".into(), selection };
    for (url, link) in [
        (format!("{SITE}?homework=1,b.hints&lesson=week%20%233%20%26%20v1_.md"), hosted),
        (format!("{SITE}#{PINNED}"), Link::Carried { markdown: SECOND.into() }),
    ] {
        let encoded =
            percent_encoding::utf8_percent_encode(&url, percent_encoding::NON_ALPHANUMERIC).to_string();
        let mut texts = vec![
            format!("Homework 3: {url}. Good luck!"),
            format!("\"{url}\""),
            format!("“{url}”,"),
            format!("('{url}')"),
            format!("__{url}__"),
            format!("[InternetShortcut]\r\nURL={url}\r\n"),
            format!("[{url}]({})", url.replace('_', "\\_")),
            format!("<a href=\"{}\">Homework</a>", url.replace('&', "&amp;")),
            format!("https://filter.example/?url={encoded}&data=05"),
            format!("https://filter.example/?url={}", encoded.replace('%', "%25")),
            format!("https://filter.example/v2/url?u={}&d=Dw", encoded.replace('%', "-")),
            format!("https://filter.example/v3/__{}__;Iw!!", url.replace('#', "*")),
        ];
        if url.contains('#') {
            texts.push(format!("> {}\n> {}\n> {}\n> Regards", &url[..70], &url[70..140], &url[140..]));
        }
        for text in texts {
            assert_eq!(Link::parse(&text), Some(Ok(link.clone())), "{text}");
            assert_eq!(Link::site(&text).as_deref(), Some(SITE), "{text}");
        }
        assert_eq!(Link::parse(&format!("{LESSON}\nThe homework is at {url}")), None);
    }
}

#[test]
fn a_link_is_read_whole_or_not_at_all() {
    let fragment = to_fragment(SECOND).unwrap();
    assert_eq!(from_fragment(&fragment), Some(Ok(SECOND.into())));
    for end in FRAGMENT_PREFIX.len()..fragment.len() {
        assert_eq!(from_fragment(&fragment[..end]), Some(Err(CUT_OFF.into())), "{end}");
    }
    assert_eq!(from_fragment(&PINNED.replace('A', "B")), Some(Err(CUT_OFF.into())));
    assert_eq!(Link::parse("?homework=1&less"), Some(Err(CUT_OFF.into())));
    assert!(from_fragment("homework/v2.AA").unwrap().unwrap_err().contains("another version"));
}

#[test]
fn the_sizes_of_a_link_and_of_its_content_are_limited() {
    let oversized = to_fragment(&"a".repeat(LESSON_BYTES_MAX + 1)).unwrap();
    assert_eq!(from_fragment(&oversized), Some(Err(CUT_OFF.into())));
    let noise: String = (0..4_000).map(|number: u32| id_of(&number.to_string())).collect();
    assert!(to_fragment(&noise).unwrap_err().starts_with("the homework is too long for a link"));
}

#[test]
fn a_saved_mail_gives_its_one_homework_link() {
    let link = "https://example.org/?homework=first&lesson=week%203.md";
    let encoded = link.replace('=', "=3D").replace("lesson", "les=\r\nson");
    for text in [
        format!("Content-Transfer-Encoding: Quoted-Printable\r\n\r\nHomework: {encoded}\r\n"),
        format!("作业：{link}。谢谢"),
        format!("<a href=\"{link}\">{link}</a>"),
    ] {
        assert!(matches!(Link::parse(&text), Some(Ok(_))), "{text}");
        assert_eq!(Link::parse(&text), Link::parse(link), "{text}");
    }
    assert_eq!(
        Link::parse(&format!("Last week: {}\nThis week: {link}", link.replace("203", "202"))),
        Some(
            Err("the text has links to different homework: keep only the link that you want to mark".into())
        )
    );
}
