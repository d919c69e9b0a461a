//! Messages between the page and the host that embeds it, as types of their own.

use playground_core::recipe::Recipe;
use playground_core::registry::catalogue;
use playground_web::navigation::embed::{HostCommand, PageMessage};
use playground_web::playback::Run;
use serde::{Deserialize, Serialize};
use serde_wasm_bindgen::{from_value, to_value};
use wasm_bindgen_test::wasm_bindgen_test;

/// A command from the host.
#[derive(Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum Command<'a> {
    Play,
    Pause,
    Step,
    Back,
    Reset,
    Seek { step: f64 },
    Load { link: &'a str },
    Explode,
}

/// The state of a run, as the host receives it.
#[derive(Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
struct State {
    source: String,
    v: u8,
    r#type: String,
    step: u64,
    head: u64,
    playing: bool,
    violated: bool,
}

fn parse(command: &Command<'_>) -> Result<HostCommand, &'static str> {
    HostCommand::parse(&to_value(command).expect("an object"))
}

#[wasm_bindgen_test]
fn every_command_is_understood() {
    let simple = [
        (Command::Play, HostCommand::Play),
        (Command::Pause, HostCommand::Pause),
        (Command::Step, HostCommand::Step),
        (Command::Back, HostCommand::Back),
        (Command::Reset, HostCommand::Reset),
        (Command::Seek { step: 12.0 }, HostCommand::Seek { step: 12.0 }),
        (Command::Load { link: "v1.x" }, HostCommand::Load { link: "v1.x".to_owned() }),
    ];
    for (command, expected) in simple {
        assert_eq!(parse(&command), Ok(expected));
    }
}

#[wasm_bindgen_test]
fn an_invalid_command_is_answered_with_what_was_expected() {
    let long = "x".repeat(40_001);
    for (command, wanted) in [
        (
            Command::Explode,
            "type must be play, pause, step, back, reset, seek or load, \
             or else next, previous, command, getState, loadText or loadLesson",
        ),
        (Command::Seek { step: -1.0 }, "seek: step must be a number, 0 or more"),
        (Command::Seek { step: f64::NAN }, "seek: step must be a number, 0 or more"),
        (Command::Load { link: &long }, "load: link must be text of at most 40,000 characters"),
    ] {
        assert_eq!(parse(&command), Err(wanted));
    }
    for senseless in [to_value(&7), to_value(&Option::<u8>::None), to_value(&["play"])] {
        assert!(HostCommand::parse(&senseless.expect("a value")).is_err());
    }
}

#[wasm_bindgen_test]
fn the_state_message_has_the_documented_fields() {
    playground_site::install_for_page();
    let recipe = Recipe { seed: 7, length: 20, ..Recipe::new(catalogue()[0].meta.slug) };
    let run = Run::open(&recipe, Some(12)).expect("a run");
    let sent: State =
        from_value(PageMessage::state(&run.frame, true).to_js()).expect("these fields and no others");
    let wanted = State {
        source: "quorum-playground".to_owned(),
        v: 1,
        r#type: "state".to_owned(),
        step: 12,
        head: 20,
        playing: true,
        violated: false,
    };
    assert_eq!(sent, wanted);
}
