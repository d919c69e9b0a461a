//! The fragment of a link that hands in all tasks of a lesson: `answers/COUNT/TASK/v1.LINK/TASK/v1.LINK`.
//!
//! A question has a [`Reply`] in the place of a run. Each run and reply has its own checksum. `COUNT` reveals a link that was cut off between two of them.
//!
//! The link of a single task is `?lesson=ADDRESS&task=ID#v1.LINK@STEP`. For a lesson from a file the query is
//! `?question=…&goal=…&since=STEP`. Opening such a link checks the goal, but not the budget, the allowed actions or `lasts:`.

use crate::packing;
use playground_engine::recipe::Recipe;

/// What the fragment begins with.
pub(crate) const PREFIX: &str = "answers/";

/// What the link of a [`Reply`] begins with.
const REPLY_PREFIX: &str = "v1.q";
/// Maximum size of a reply's text, in bytes.
const REPLY_BYTES_MAX: usize = 64 * 1024;

/// A student's answers to one question. Its link is `v1.q` and a packed text, which has the fingerprint and then a line for each answer.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Reply {
    /// The [fingerprint](crate::lesson::QuestionBlock::fingerprint) of the variant that the student has answered.
    pub fingerprint: String,
    /// The answers as they were typed, in the order of the question's parts.
    pub answers: Vec<String>,
}

impl Reply {
    /// Returns the link.
    pub fn to_link(&self) -> String {
        let lines = [&self.fingerprint].into_iter().chain(&self.answers).map(|line| line.replace('\n', " "));
        format!("{REPLY_PREFIX}{}", packing::pack(&Vec::from_iter(lines).join("\n")))
    }

    /// Reads a link; `None` if it is damaged, or is that of a run.
    pub fn from_link(link: &str) -> Option<Self> {
        let text = packing::unpack(link.strip_prefix(REPLY_PREFIX)?, REPLY_BYTES_MAX)?;
        let mut lines = text.split('\n').map(String::from);
        Some(Self { fingerprint: lines.next()?, answers: lines.collect() })
    }
}

/// A student's answers: the id of each task with the link of its run, and the id of each question with the link of its [`Reply`].
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Answers(pub Vec<(String, String)>);

impl Answers {
    /// Returns the fragment, without `#`.
    pub fn to_fragment(&self) -> String {
        let parts: String = self.0.iter().map(|(task, link)| format!("/{task}/{link}")).collect();
        format!("{PREFIX}{}{parts}", self.0.len())
    }

    /// Reads a fragment, with or without `#`. Returns `None` for another kind of fragment, and an error for a damaged one.
    pub fn parse(fragment: &str) -> Option<Result<Self, String>> {
        fragment.trim_start_matches('#').strip_prefix(PREFIX).map(Self::read)
    }

    fn read(text: &str) -> Result<Self, String> {
        let mut parts = text.split('/');
        let count = parts.next().and_then(|count| count.parse().ok());
        let count: usize =
            count.ok_or("the link is damaged: wanted the number of answers after “answers/”")?;
        let mut answers = vec![];
        while let Some((task, link)) = parts.next().zip(parts.next()) {
            if Reply::from_link(link).is_none() {
                Recipe::from_link(link).map_err(|error| error.to_string())?;
            }
            answers.push((task.into(), link.into()));
        }
        if answers.len() == count { Ok(Self(answers)) } else { Err(miscounted(answers.len(), count)) }
    }
}

/// Returns the clause for a link that does not hold as many answers as it says.
pub(crate) fn miscounted(found: usize, count: usize) -> String {
    format!("the link is cut short or damaged: it holds {found} of {count} answers")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fragment_is_read_back_whole_or_not_at_all() {
        let answer = |task: &str| (task.to_owned(), "v1.BHJhZnQBAW4DBwIEEQMAAgADEwUAGtnh".to_owned());
        let reply = Reply { fingerprint: "0badc0de".into(), answers: vec!["(1, 0)".into(), String::new()] };
        assert_eq!(Reply::from_link(&reply.to_link()).as_ref(), Some(&reply));
        let answers = Answers(vec![answer("1"), answer("no-leader"), ("q1".into(), reply.to_link())]);
        let fragment = answers.to_fragment();
        assert_eq!(Answers::parse(&fragment), Some(Ok(answers)));
        for end in PREFIX.len()..fragment.len() {
            assert!(matches!(Answers::parse(&fragment[..end]), Some(Err(_))), "{end}");
        }
        assert_eq!(Answers::parse("raft/figure-8"), None);
    }
}
