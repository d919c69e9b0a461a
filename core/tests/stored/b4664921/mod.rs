//! What commit `b4664921` added. The other files of this folder were generated from it, and are never edited.

use all_systems::find;

/// Returns the slug and the rest of each line `SLUG: TEXT`.
pub(crate) fn by_system(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.lines().map(|line| line.split_once(": ").unwrap())
}

fn assert_is_read(slug: &str, lines: &str) {
    let text = format!("protocol {slug}\n{lines}");
    assert_eq!(all_systems::parse(&text).err().map(|error| error.to_string()), None, "{text}");
}

#[test]
fn every_stored_code_names_the_same_kind_of_message_in_a_run_text() {
    let stored = concat!(include_str!("codes.txt"), include_str!("../de95bc7f/codes.txt"));
    for (slug, codes) in by_system(stored) {
        let kinds = find(slug).unwrap().meta.messages;
        for (index, code) in codes.split(", ").enumerate() {
            assert_is_read(
                slug,
                &format!("drop all everybody -> everybody {code}\nuntil everybody -> everybody {code}"),
            );
            assert_eq!(kinds[index].code, code, "{slug}");
        }
    }
}

#[test]
fn every_stored_situation_is_still_a_condition() {
    for (slug, situation) in by_system(include_str!("situations.txt")) {
        assert_is_read(slug, &format!("until {situation}"));
    }
}
