//! Property tests of links.

use super::{arbitrary_text, command, command_kinds, config, mutated, mutations, number};
use data_encoding::BASE64URL_NOPAD;
use playground_core::action::Command;
use playground_core::fingerprint::Fingerprint;
use playground_core::recipe::{LinkError, Recipe};
use proptest::collection::vec;
use proptest::prelude::*;
use std::hash::Hasher;

/// Generates recipes within the limits of a link. They need not name a real protocol: decoding does not check that.
fn recipe(commands: impl Strategy<Value = Vec<Command>>) -> impl Strategy<Value = Recipe> {
    let name = "[a-zA-Z0-9.-]{0,64}";
    (name, vec((name, number()), 0..4), number(), commands, 0..100_000_u64, 1..100_000_u64).prop_map(
        |(protocol, params, seed, commands, first_step, gap)| {
            let commands: Vec<_> = (first_step..).step_by(gap as usize).zip(commands).collect();
            let length = commands.last().map_or(first_step, |(step, _)| step + gap);
            Recipe { params, seed, commands, length, ..Recipe::new(&protocol) }
        },
    )
}

fn short_recipe() -> impl Strategy<Value = Recipe> {
    recipe(vec(command(u16::MAX), 0..8))
}

/// Returns the link that carries `payload`, with a correct checksum.
fn link_of(payload: &[u8]) -> String {
    let mut hasher = Fingerprint::default();
    hasher.write(payload);
    let checksum = (hasher.finish() as u16).to_le_bytes();
    format!("v1.{}", BASE64URL_NOPAD.encode(&[payload, &checksum].concat()))
}

/// Checks that a link is either refused, or decodes to a recipe that is within the limits and can be shared again.
fn check_link(link: &str) -> Result<(), TestCaseError> {
    if let Ok(recipe) = Recipe::from_link(link) {
        prop_assert_eq!(recipe.check(), Ok(()));
        prop_assert_eq!(Recipe::from_link(&recipe.to_link()), Ok(recipe));
    }
    Ok(())
}

/// Checks a payload as [`check_link`] does, and that it gets past the checksum to the decoder.
fn check_payload(payload: &[u8]) -> Result<(), TestCaseError> {
    let link = link_of(payload);
    prop_assert_ne!(Recipe::from_link(&link), Err(LinkError::Checksum));
    check_link(&link)
}

proptest! {
    #![proptest_config(config(8))]

    /// Fails when `Command` gains a variant that `command_kinds` lacks. The first byte of an encoded command is its variant.
    #[test]
    fn the_strategies_cover_every_kind_of_command(commands in command_kinds(3)) {
        let variants: Vec<u8> = commands.iter().map(|command| postcard::to_vec(command).unwrap()[0]).collect();
        let decodes = |variant: &u8| postcard::from_bytes::<Command>(&[&[*variant][..], &[0; 32]].concat()).is_ok();
        prop_assert_eq!(variants, (0..128).filter(decodes).collect::<Vec<u8>>());
    }
}

proptest! {
    #![proptest_config(config(256))]

    #[test]
    fn a_recipe_survives_its_link(recipe in prop_oneof![short_recipe(), recipe(command_kinds(u16::MAX).prop_shuffle())]) {
        let link = recipe.to_link();
        prop_assert_eq!(Recipe::from_link(&link), Ok(recipe.clone()));
        prop_assert_eq!(Recipe::from_link(&format!("#{link}")), Ok(recipe));
    }

    #[test]
    fn arbitrary_text_does_not_panic(prefix in "(#?v1\\.)?", text in prop_oneof![arbitrary_text(), "[a-zA-Z0-9_-]{0,80}"]) {
        check_link(&(prefix + &text))?;
    }

    #[test]
    fn a_mutated_link_does_not_panic(recipe in short_recipe(), mutations in mutations()) {
        check_link(&String::from_utf8_lossy(&mutated(recipe.to_link().as_bytes(), &mutations)))?;
    }
}

proptest! {
    #![proptest_config(config(1_024))]

    #[test]
    fn an_arbitrary_payload_does_not_panic(payload in vec(prop_oneof![any::<u8>(), 0..24_u8], 0..80)) {
        check_payload(&payload)?;
    }

    #[test]
    fn a_mutated_payload_does_not_panic(recipe in short_recipe(), mutations in mutations()) {
        check_payload(&mutated(&recipe.to_bytes(), &mutations))?;
    }
}
