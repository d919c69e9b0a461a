//! `quorum export`.

use crate::support::{Folder, Process, output, quorum};
use std::fs;

const RUN: &str = "protocol ping-pong\nrun 3 steps\n";

#[test]
fn the_extension_chooses_the_format() {
    let folder = Folder::new("export-formats");
    let starts: [(&str, &[u8]); 6] = [
        ("a.svg", b"<svg "),
        ("a.PNG", b"\x89PNG"),
        ("a.pdf", b"%PDF-1.4"),
        ("a.gif", b"GIF89a"),
        ("a.mmd", b"sequenceDiagram\n"),
        ("a.log", b"(?<event>"),
    ];
    for (name, start) in starts {
        assert_eq!(folder.run(&format!("export clocks --to 1 -o {name}")), (0, String::new(), String::new()));
        assert!(folder.read(name).starts_with(start), "{name}");
    }
}

#[test]
fn steps_are_chosen_by_options_or_by_the_address() {
    assert!(output("export raft --format svg --from 20 --to 30", "").contains("Steps 20 to 30 of "));
    assert!(output("export raft --format svg --stage --at 7", "").contains("After step 7,"));
    assert!(output("export #raft@130 --format svg --stage", "").contains("After step 130,"));
}

#[test]
fn a_picture_takes_a_title_and_an_animation_a_speed() {
    assert!(output("export two-phase-commit --to 6 --format svg --title Zq", "").contains(">Zq<"));
    let folder = Folder::new("export-speed");
    let [slow, fast] = [1, 3].map(|speed| {
        let line = format!(
            "export two-phase-commit --stage --steps all --to 2 --width 400 --speed {speed} -o a.gif"
        );
        assert_eq!(folder.run(&line).0, 0);
        folder.read("a.gif")
    });
    assert!(slow != fast);
}

#[test]
fn the_figure_of_pbft_has_its_phases() {
    let figure = output("export pbft --figure --at 30 --format svg --width 900", "").to_lowercase();
    for part in ["width=\"900\"", ">pre-prepare<", ">prepare<", ">commit<"] {
        assert!(figure.contains(part), "{part}");
    }
}

#[test]
fn a_series_is_written_as_numbered_files() {
    let folder = Folder::new("export-series");
    let answer = folder.run("export paxos --figure --steps all --from 4 --to 5 -o v1.2.svg");
    assert_eq!(answer, (0, "v1.2-1.svg\nv1.2-2.svg\n".into(), String::new()));
    assert!(String::from_utf8(folder.read("v1.2-2.svg")).unwrap().contains("After step 5,"));
}

#[test]
fn the_input_is_not_overwritten_under_any_name() {
    let folder = Folder::new("export-input");
    folder.write("runs/a-2.svg", RUN);
    let input = folder.path("runs/a-2.svg");
    fs::hard_link(&input, folder.path("hard.svg")).unwrap();
    #[cfg(unix)]
    std::os::unix::fs::symlink(&input, folder.path("soft.svg")).unwrap();
    let outputs = ["runs/a-2.svg", "./runs/../runs/a-2.svg", "hard.svg", "runs/a.svg --steps all"];
    for output in outputs.into_iter().chain(cfg!(unix).then_some("soft.svg")) {
        assert!(folder.refusal(&format!("export runs/a-2.svg -o {output}")).contains("would be overwritten"));
    }
    let redirected = quorum(["export", "-", "-o"]).arg(&input).stdin(fs::File::open(&input).unwrap()).spawn();
    assert_eq!(Process(redirected.unwrap()).status(), 2);
    assert_eq!((folder.read("runs/a-2.svg"), folder.path("runs/a-1.svg").exists()), (RUN.into(), false));

    folder.write("copy.svg", RUN);
    assert_eq!(folder.run("export runs/a-2.svg -o copy.svg").0, 0);
}

#[test]
fn what_cannot_be_exported_is_refused() {
    let folder = Folder::new("export-refusals");
    for (line, reason) in [
        ("export clocks -o a.jpg", "wanted --format"),
        ("export clocks --format png", "a PNG needs a file"),
        ("export clocks --stage -o a.mmd", "hold one space-time diagram"),
        ("export clocks --steps all -o a.log", "hold one space-time diagram"),
        ("export clocks --steps all --format svg", "numbered pictures need a name"),
        ("export clocks --stage --from 2 -o a.svg", "shows one step"),
        ("export clocks --at 2 -o a.svg", "--at is for one picture"),
        ("export clocks --figure --at 2 -o a.gif", "--at is for one picture"),
        ("export clocks --to 99 -o a.svg", "there is no step 99"),
        ("export clocks -o missing/a.svg", "can't be written"),
    ] {
        let refusal = folder.refusal(line);
        assert!(refusal.contains(reason), "{line}: {refusal}");
    }
}

#[test]
fn html_is_a_tag_that_opens_at_the_step_of_its_still_picture() {
    let tag = output("export two-phase-commit/one-no --format html", "");
    let [start, image, end] = Vec::from_iter(tag.lines())[..] else { panic!("{tag}") };
    assert!(start.starts_with("<quorum-playground link=\"v1."), "{start}");
    assert!(start.ends_with("@2\" label=\"Two-phase commit · One no is enough\">"), "{start}");
    assert!(
        image.contains("t1, coordinator") && image.contains("so the whole transaction aborts.\" width="),
        "{image:.900}"
    );
    assert_eq!(end, "</quorum-playground>");

    let tag = output("export two-phase-commit/one-no --format html --at 5 --title <b>\"", "");
    assert!(
        tag.contains("@5\" label=\"&lt;b>&quot;\">") && !tag.contains("the whole transaction aborts"),
        "{tag:.900}"
    );
    let (status, _, error) = Folder::new("export-html").run("export raft --format html --steps key");
    assert_eq!((status, error.contains("HTML holds the picture of one step")), (2, true), "{error}");
}
