//! Decides which file holds each chunk of the [split](crate::split) module.
//!
//! Each part has a file, so that it takes few requests. A large chunk that several parts share has a file of its own, so that nobody
//! downloads it twice. A small one is copied into the file of each of those parts.

use std::collections::BTreeMap;

/// From this size on, a shared chunk is worth a request of its own.
const SHARED_BYTES_MIN: usize = 30_000;
/// How the name of a model checker's part ends. The part with the rest of that name is always loaded too.
const CHECKER_ENDING: &str = "-checker";

/// What a file holds and needs.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct PartFile {
    /// The names of its chunks.
    pub(crate) chunks: Vec<String>,
    /// The names of the files that must be loaded with it.
    pub(crate) needs: Vec<String>,
}

/// Returns the files by name, for the chunks that each part needs. A part's file has the part's name.
pub(crate) fn files(
    parts: &BTreeMap<String, Vec<String>>,
    bytes_of: impl Fn(&str) -> usize,
) -> BTreeMap<String, PartFile> {
    let mut files = BTreeMap::new();
    let mut users: BTreeMap<&String, Vec<&String>> = BTreeMap::new();
    for (name, chunks) in parts {
        let extended = name.strip_suffix(CHECKER_ENDING).and_then(|base| parts.get_key_value(base));
        let needs = Vec::from_iter(extended.map(|(base, _)| base.clone()));
        files.insert(name.clone(), PartFile { chunks: vec![], needs });
        for chunk in chunks.iter().filter(|chunk| extended.is_none_or(|(_, known)| !known.contains(chunk))) {
            users.entry(chunk).or_default().push(name);
        }
    }
    for (chunk, users) in users {
        let has_own_file = users.len() > 1 && bytes_of(chunk) >= SHARED_BYTES_MIN;
        for user in users {
            let file = files.entry(user.clone()).or_default();
            if has_own_file { &mut file.needs } else { &mut file.chunks }.push(chunk.clone());
        }
        if has_own_file {
            files.insert(chunk.clone(), PartFile { chunks: vec![chunk.clone()], needs: vec![] });
        }
    }
    files
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_small_chunk_is_in_two_files_and_a_checker_repeats_nothing_of_its_protocol() {
        let words = |text: &str| Vec::from_iter(text.split_whitespace().map(String::from));
        let parts = [
            ("lock", "LARGE small"),
            ("raft", "LARGE OWN small"),
            ("raft-checker", "LARGE OWN search small"),
        ];
        let parts = BTreeMap::from(parts.map(|(name, chunks)| (name.to_owned(), words(chunks))));
        let files =
            files(&parts, |chunk| if chunk.starts_with(char::is_uppercase) { SHARED_BYTES_MIN } else { 9 });
        let wanted = [
            ("LARGE", "LARGE", ""),
            ("lock", "small", "LARGE"),
            ("raft", "OWN small", "LARGE"),
            ("raft-checker", "search", "raft"),
        ];
        let wanted = wanted.map(|(name, chunks, needs)| {
            (name.to_owned(), PartFile { chunks: words(chunks), needs: words(needs) })
        });
        assert_eq!(files, BTreeMap::from(wanted));
    }
}
