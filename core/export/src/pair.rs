//! Reads both sides of a pair for its picture.

use crate::Error;
use playground_course::pair::Follower;
use playground_engine::session::Session;
use playground_scene::Color;
use playground_scene::stage::pair::Side;
use playground_service::Catalogue;
use playground_service::pair::{conclusion, outcomes};

/// The second side of a pair.
pub(crate) struct SecondSide {
    follower: Follower,
    session: Session,
}

impl SecondSide {
    /// Opens the second side of `first`. Returns `None` if the run is not a pair.
    pub(crate) fn open(catalogue: Catalogue, first: &Session) -> Result<Option<Self>, Error> {
        let opened = Follower::open(catalogue, first).map_err(Error::new)?;
        Ok(opened.map(|(follower, session)| Self { follower, session }))
    }

    /// Returns both sides with their outcomes, at the time of the current step of `first`.
    pub(crate) fn sides(&mut self, first: &mut Session) -> [Side; 2] {
        let time = first.now();
        self.follower.follow(first, &mut self.session, time);
        let [own, other] = outcomes([first, &self.session], &self.follower, time);
        [(first, own), (&mut self.session, other)].map(|(session, outcome)| {
            let mut side = Side::at(session, time, outcome.title.clone());
            side.paragraphs.push((conclusion(&side.frame, &side.figures).into(), Color::Ink));
            side.paragraphs.extend(outcome.harm.clone().map(|text| (text, Color::Danger)));
            side.paragraphs.push((outcome.details().join(" "), Color::Ink2));
            side
        })
    }
}

/// Returns the titles and the paragraphs of both sides as one text.
pub(crate) fn words(sides: &[Side; 2]) -> String {
    let side_words = |side: &Side| {
        side.paragraphs.iter().fold(format!("{}:", side.title), |words, (text, _)| words + " " + text)
    };
    sides.each_ref().map(side_words).join(" ")
}
