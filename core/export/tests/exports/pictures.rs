//! Single pictures and series.

use crate::{FAULTS, export, first_scenario, play, start, text_of};
use all_systems::find;
use playground_core::registry::catalogue;
use playground_export::{FontFile, Format, Options, Steps, Subject};
use playground_service::Task;

fn svg(subject: Subject) -> Options {
    Options::new(subject, Format::Svg)
}

/// Returns the contents of the `<text>` elements.
pub(crate) fn texts(svg: &str) -> Vec<&str> {
    svg.lines().filter_map(|line| Some(line.strip_suffix("</text>")?.split_once('>')?.1)).collect()
}

#[test]
fn every_picture_of_every_scenario_has_all_its_glyphs() {
    let mut warnings = vec![];
    for entry in catalogue() {
        for scenario in entry.scenarios {
            let session = entry.scenario(scenario.id).unwrap().session;
            let last = session.length().min(300);
            for subject in [Subject::Figure, Subject::Topology, Subject::SpaceTime] {
                let (first, title) = (Some(last.saturating_sub(10)), Some(scenario.title.into()));
                match export(&session, Options { first, last: Some(last), title, ..svg(subject) }) {
                    Ok(exported) => {
                        warnings.extend(exported.warning.map(|text| (entry.meta.slug, scenario.id, text)))
                    }
                    Err(error) => assert!(error.contains("an export holds at most") || last == 0, "{error}"),
                }
            }
        }
    }
    assert_eq!(warnings, []);
}

#[test]
fn a_systems_figures_come_with_their_captions_and_one_without_any_gets_its_topology() {
    for entry in catalogue() {
        let mut session = first_scenario(entry.meta.slug);
        session.seek(session.length());
        let (file, figures) = (text_of(&session, svg(Subject::Figure)), session.figures());
        assert_eq!(file == text_of(&session, svg(Subject::Topology)), figures.is_empty());
        let words = texts(&file).join(" ").replace("&lt;", "<").replace("&gt;", ">");
        for caption in figures.iter().flat_map(|figure| [&figure.title, &figure.conclusion]) {
            assert!(words.contains(&caption.replace(char::is_whitespace, " ")), "{caption} in {words}");
        }
    }
}

#[test]
fn gossip_comes_with_its_curve() {
    let file = text_of(&first_scenario("gossip"), Options { last: Some(60), ..svg(Subject::Figure) });
    for label in ["g16", "Spread of the update", "this run", "logistic model"] {
        assert!(texts(&file).contains(&label), "{label}");
    }
}

#[test]
fn a_sheet_names_its_faulty_variant_and_a_property_only_once_it_has_failed() {
    let entry = find("paxos").unwrap();
    let mut runs = entry.scenarios.iter().map(|scenario| entry.scenario(scenario.id).unwrap().session);
    let broken = runs.find_map(|mut session| {
        session.seek(session.length());
        let frame = session.frame(&Default::default());
        Some((
            frame.twins.first()?.to_string(),
            frame.verdicts.iter().filter_map(|it| it.broken_at).min()?,
            session,
        ))
    });
    let (variant, step, session) = broken.unwrap();
    for subject in [Subject::Figure, Subject::Topology, Subject::SpaceTime] {
        let options =
            Options { first: Some(step - 1), last: Some(step), series: Some(Steps::All), ..svg(subject) };
        let says = export(&session, options).unwrap().files.into_iter().map(|file| {
            let words = texts(str::from_utf8(&file).unwrap()).join(" ");
            (words.contains(&format!("Faulty variant: {variant}.")), words.contains("” fails"))
        });
        assert_eq!(Vec::from_iter(says), [(true, false), (true, true)], "{subject:?}");
    }
}

#[test]
fn a_failure_outside_the_assumptions_is_not_blamed_on_the_protocol() {
    let mut session = first_scenario("leader-election");
    session.seek(19);
    let caveat = session.findings().property("one-leader").unwrap().caveat().unwrap();
    for subject in [Subject::Figure, Subject::SpaceTime] {
        let words = texts(&text_of(&session, Options { last: Some(19), ..svg(subject) })).join(" ");
        assert!(
            words.contains(&format!(
                "It is not guaranteed here: {}",
                caveat.replace(char::is_whitespace, " ")
            )),
            "{words}"
        );
    }
}

#[test]
fn a_faster_gif_keeps_the_pause_at_its_end() {
    let [slow, fast] = [1, 5].map(|speed| {
        let options =
            Options { last: Some(2), width: 400, speed, ..Options::new(Subject::Figure, Format::Gif) };
        let file = export(&play(FAULTS), options).unwrap().files.remove(0);
        Vec::from_iter(gif::Decoder::new(&file[..]).unwrap().into_iter().map(|frame| frame.unwrap().delay))
    });
    assert_eq!(fast, [slow[0] / 5, (slow[1] - 300) / 5 + 300]);
}

#[test]
fn the_diagram_has_every_step_and_a_note_for_each_fault() {
    let file = text_of(&play(FAULTS), svg(Subject::SpaceTime));
    let (texts, words) = (texts(&file), texts(&file).join(" "));
    assert!((1..=9).all(|step| texts.contains(&step.to_string().as_str())), "{words}");
    for note in
        ["is duplicated", "r1 crashes", "between t1 and r2 are lost", "r1 restarts", "Steps 1 to 9 of 9."]
    {
        assert!(words.contains(note), "{note} in {words}");
    }
}

#[test]
fn the_diagram_says_what_messages_carry_and_how_they_were_lost() {
    let words = |session| texts(&text_of(&session, svg(Subject::SpaceTime))).join(" ");
    let (faults, pbft) = (words(play(FAULTS)), words(first_scenario("pbft")));
    assert!(faults.contains("t1 → r2: prepare (transaction 1), dropped on purpose"), "{faults}");
    assert!(pbft.contains("n4 → c1: Reply (view 0, request 1: ok)"), "{pbft}");
}

#[test]
fn events_of_the_clocks_system_carry_the_protocols_stamps() {
    let file = text_of(&first_scenario("clocks"), svg(Subject::SpaceTime));
    let vectors = texts(&file).into_iter().filter(|text| text.starts_with('[') && !text.contains('p'));
    assert_eq!(Vec::from_iter(vectors), ["[1,0,0]", "[1,1,0]", "[1,2,0]", "[2,2,0]", "[1,2,1]", "[1,2,2]"]);
}

#[test]
fn the_pictures_of_a_series_have_one_size_and_their_nodes_stay_in_place() {
    let session = first_scenario("pbft");
    for subject in [Subject::Figure, Subject::Topology, Subject::SpaceTime] {
        let exported = export(&session, Options { series: Some(Steps::Key), ..svg(subject) }).unwrap();
        assert_eq!(exported.steps, [1, 2, 5, 10, 23, 28, 30]);
        assert!(exported.files.windows(2).all(|pair| pair[0] != pair[1]));
        let mut fixed = Vec::from_iter(exported.files.iter().map(|file| {
            let mut lines = str::from_utf8(file).unwrap().lines();
            (lines.next(), lines.find(|line| line.ends_with(">n3</text>")).unwrap().split('"').nth(1))
        }));
        fixed.dedup();
        assert_eq!(fixed.len(), 1, "{subject:?}: {fixed:?}");
    }
}

#[test]
fn a_series_is_a_zip_of_numbered_files_or_the_pages_of_a_pdf() {
    let session = play(FAULTS);
    let options = Options { first: Some(0), series: Some(Steps::All), ..svg(Subject::Figure) };
    let files = export(&session, options.clone()).unwrap().files;
    let options = Options { archive_stem: Some("a".into()), ..options };
    let archive =
        rawzip::ZipArchive::from_slice(export(&session, options.clone()).unwrap().files.remove(0)).unwrap();
    let entries = archive.entries().map(Result::unwrap).map(|entry| {
        let packed = archive.get_entry(entry.wayfinder()).unwrap();
        let text = std::io::read_to_string(flate2::read::DeflateDecoder::new(packed.data())).unwrap();
        (String::from_utf8_lossy(entry.file_path().as_ref()).into_owned(), text.into_bytes())
    });
    assert!(entries.eq((1..=10).map(|number| format!("a-{number:02}.svg")).zip(files)));

    let pdf = text_of(&session, Options { format: Format::Pdf, ..options });
    assert!(pdf.starts_with("%PDF-1.4") && pdf.contains("/Count 10\n") && !pdf.contains("/Image"));
}

#[test]
fn a_series_reports_each_picture_and_has_no_files_before_its_end() {
    let options = Options { last: Some(3), series: Some(Steps::All), ..svg(Subject::Figure) };
    let (mut task, mut done) = (start(&play(FAULTS), options).unwrap(), vec![]);
    task.advance_until(|task| {
        done.push(task.progress().done);
        task.report().is_ok()
    });
    assert_eq!((done, task.progress().done, task.report().unwrap().files.len()), (vec![0, 0, 0, 1, 2], 3, 3));
}

#[test]
fn a_grey_picture_has_no_hue() {
    let has_hue = |is_grey| {
        let file = text_of(&first_scenario("pbft"), Options { is_grey, ..svg(Subject::Figure) });
        let mut colors = ["fill=\"#", "stroke=\"#"].into_iter().flat_map(|start| file.split(start).skip(1));
        colors.any(|color| color[..6] != color[..2].repeat(3))
    };
    assert_eq!([false, true].map(has_hue), [true, false]);
}

#[test]
fn a_title_stays_text() {
    let options = Options { title: Some("<script>&\u{1}\u{ffff}".into()), ..svg(Subject::Topology) };
    assert_eq!(texts(&text_of(&play(FAULTS), options))[0], "&lt;script&gt;&amp;  ");
}

#[test]
fn a_character_that_the_font_lacks_comes_from_another_or_is_reported() {
    let options = Options { title: Some("Я法".into()), ..Options::new(Subject::Figure, Format::Pdf) };
    let mut task = start(&play(FAULTS), options.clone()).unwrap();
    task.set_font_finder(|character| FontFile::if_it_draws(character, dejavu::sans::regular(), 0));
    task.advance_until(|_| false);
    assert!(task.report().unwrap().warning.unwrap().starts_with("the font lacks “法”"));
    assert!(
        export(&play(FAULTS), options.clone()).unwrap().warning.unwrap().starts_with("the font lacks “Я法”")
    );
    assert!(
        text_of(&play(FAULTS), Options { format: Format::Svg, ..options })
            .contains("fill=\"#1b1d20\">Я法</text>")
    );
}

#[test]
fn too_many_pictures_are_refused_at_the_start() {
    let mut session = first_scenario("raft");
    session.seek(201);
    let gif =
        |last| start(&session, Options { last: Some(last), ..Options::new(Subject::Figure, Format::Gif) });
    assert_eq!(gif(200).unwrap().progress().total, 200);
    assert!(gif(201).err().unwrap().ends_with("a range such as steps 1 to 200"));
}

fn words_at(slug: &str, scenario: &str, step: u64) -> String {
    let session = all_systems::find(slug).unwrap().scenario(scenario).unwrap().session;
    texts(&text_of(&session, Options { last: Some(step), ..svg(Subject::Figure) })).join(" ")
}

#[test]
fn a_past_anomaly_is_not_told_as_the_present_state() {
    let says = [26, 28].map(|step| {
        let words = words_at("two-phase-commit", "worst-moment", step);
        (words.contains("must not decide on its own"), words.contains("can neither commit nor abort"))
    });
    assert_eq!(says, [(true, true), (false, false)]);
}

#[test]
fn a_picture_explains_what_could_be_misread() {
    for (slug, scenario, step, explanation) in [
        ("raft", "partitioned-leader", 254, "leader’s nextIndex"),
        ("retry", "storm", 575, "retry budget on"),
        ("anti-entropy", "one-missed", 19, "now equal"),
        ("primary-backup", "ok-and-lost", 97, "primary lacks it lost"),
    ] {
        let words = words_at(slug, scenario, step);
        assert!(words.contains(explanation), "{words}");
    }
}

#[test]
fn a_counter_is_gone_when_a_reply_arrives_after_the_quorum() {
    let at =
        |step| text_of(&first_scenario("quorum"), Options { last: Some(step), ..svg(Subject::Topology) });
    assert_eq!([6, 7].map(|step| at(step).contains(">acks 2")), [true, false]);
}

#[test]
fn an_exercise_is_written_with_its_evidence() {
    use playground_exercise::{Evidence, Kind, diagram::Clocks};
    let file = |evidence, format| {
        let exported = playground_export::export_exercise(
            Kind::Diagram,
            "P: a\nQ: b\n\"<m\": a -> b",
            &evidence,
            format,
        );
        String::from_utf8_lossy(&exported.unwrap().files[0]).into_owned()
    };
    let svg = file(Evidence::Nothing, Format::Svg);
    assert!(svg.contains(">(1,1)<") && svg.contains(">&lt;m<"), "{svg}");
    assert!(!file(Evidence::Clocks(Clocks::Lamport), Format::Svg).contains("(1,1)"));
    assert!(file(Evidence::Nothing, Format::Pdf).starts_with("%PDF"));
}

#[test]
fn the_picture_of_a_pair_has_the_title_and_the_outcome_of_each_side() {
    let session = find("primary-backup").unwrap().scenario("async-and-sync").unwrap().session;
    let picture = text_of(&session, svg(Subject::Figure));
    for words in ["Replication mode: async", "Replication mode: sync", "Harm so far: lost acknowledged write"]
    {
        assert_eq!(picture.matches(words).count(), 1, "{words}");
    }
}
