//! The fragment of a link that hands in all tasks of a lesson: `answers/COUNT/TASK/v1.LINK/TASK/v1.LINK`.
//!
//! Each run has its own checksum. `COUNT` reveals a link that was cut off between two runs.
//!
//! The link of a single task is `?lesson=ADDRESS&task=ID#v1.LINK@STEP`. For a lesson from a file the query is
//! `?question=…&goal=…&since=STEP`. Opening such a link checks the goal, but not the budget, the allowed actions or `lasts:`.

use playground_engine::recipe::Recipe;

/// What the fragment begins with.
pub(crate) const PREFIX: &str = "answers/";

/// A student's answers: the id of each task, with the link of its run.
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
            Recipe::from_link(link).map_err(|error| error.to_string())?;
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
        let answers = Answers(vec![answer("1"), answer("no-leader")]);
        let fragment = answers.to_fragment();
        assert_eq!(Answers::parse(&fragment), Some(Ok(answers)));
        for end in PREFIX.len()..fragment.len() {
            assert!(matches!(Answers::parse(&fragment[..end]), Some(Err(_))), "{end}");
        }
        assert_eq!(Answers::parse("raft/figure-8"), None);
    }
}
