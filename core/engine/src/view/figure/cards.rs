//! A card for each replica or side, with a headline and labelled rows of items.
//!
//! Use it where the lesson is what each of a few parties holds, and how that differs. Two or three cards stand side by side with
//! their [`Divider`]s between them; more cards wrap, without dividers.

/// A card for each replica or side.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cards {
    /// The cards, in reading order.
    pub cards: Vec<Card>,
    /// The rule that explains the cards, in one sentence. May be empty, and is left out where there is little room.
    pub footnote: String,
}

/// One replica or side.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Card {
    /// The card's name: `r1`.
    pub title: String,
    /// A short status shown on the card, such as `lacks 1 update`. May be empty.
    pub badge: String,
    /// The main fact, drawn large: `{bread, tea}`.
    pub headline: String,
    /// Whether the card's condition is the desired one.
    pub mood: Mood,
    /// A short sentence under the headline. May be empty.
    pub note: String,
    /// The card's content.
    pub rows: Vec<Row>,
    /// What stands between the previous card and this one.
    pub divider: Divider,
}

/// The condition of a card. Its badge or headline must say the same in words.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Mood {
    /// Nothing to point out.
    #[default]
    Neutral,
    /// Working, or up to date.
    Good,
    /// Behind or unavailable, but not broken.
    Limited,
    /// Broken.
    Harmful,
}

/// What stands between two neighbouring cards.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Divider {
    /// A sign of one character that relates the two cards, such as `=` or `≠`. May be empty.
    pub sign: String,
    /// Whether the network is cut between them.
    pub is_cut: bool,
}

/// A labelled row of a card.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Row {
    /// What the items are: `Elements and their tags`.
    pub label: String,
    /// The items, in order.
    pub items: Vec<Item>,
    /// Whether the items are the adjoining cells of a vector, with each detail as its index, rather than separate things.
    pub is_vector: bool,
}

/// An element, a cell of a vector, a node or a write.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Item {
    /// The item's value or name.
    pub text: String,
    /// The item's metadata, such as a tag or a timestamp. May be empty.
    pub detail: String,
    /// A word or two that explain its look: `from r2`, `lost`. May be empty.
    pub remark: String,
    /// The item's visual style.
    pub look: Look,
}

/// How an item stands out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Look {
    /// The default style, without emphasis.
    Plain,
    /// The item has a special role, such as the leader.
    Strong,
    /// The card's owner has just changed it.
    Changed,
    /// The item has just arrived from elsewhere.
    Arrived,
    /// The item has succeeded.
    Good,
    /// The item was refused, or is in conflict.
    Limited,
    /// The item is undecided, inactive, or stands for omitted items.
    Faint,
    /// The item was removed, as part of correct behaviour.
    Removed,
    /// The item was lost although it should have been kept.
    Lost,
}

impl Item {
    /// Creates a plain item.
    pub fn new(text: impl Into<String>, detail: impl Into<String>) -> Self {
        Self { text: text.into(), detail: detail.into(), remark: String::new(), look: Look::Plain }
    }

    /// Makes the item stand out, and says why.
    #[must_use]
    pub fn marked(self, look: Look, remark: impl Into<String>) -> Self {
        Self { look, remark: remark.into(), ..self }
    }

    fn describe(&self) -> String {
        let struck = if self.look == Look::Removed { "struck out" } else { "" };
        let notes = join_non_empty(&[&self.detail, struck, &self.remark], "; ");
        if notes.is_empty() { self.text.clone() } else { format!("{} ({notes})", self.text) }
    }
}

impl Row {
    /// Creates a row of separate things.
    pub fn new(label: impl Into<String>, items: impl IntoIterator<Item = Item>) -> Self {
        Self { label: label.into(), items: items.into_iter().collect(), is_vector: false }
    }

    /// Creates a row of the cells of a vector.
    pub fn vector(label: impl Into<String>, items: impl IntoIterator<Item = Item>) -> Self {
        Self { is_vector: true, ..Self::new(label, items) }
    }

    /// Keeps at most `max` neighbouring items, including the one at index `keep`, and says how many are left out on each side.
    pub fn shorten(&mut self, max: usize, keep: usize) {
        let count = self.items.len();
        let start = keep.saturating_sub(max / 2).min(count.saturating_sub(max));
        let end = count.min(start + max);
        let omitted = |n: usize| (n > 0).then(|| Item::new(format!("+{n}"), "more").marked(Look::Faint, ""));
        let kept: Vec<Item> = self.items.drain(start..end).collect();
        self.items = omitted(start).into_iter().chain(kept).chain(omitted(count - end)).collect();
    }

    fn describe(&self) -> String {
        let items: Vec<String> = self.items.iter().map(Item::describe).collect();
        format!("{}: {}", self.label, if items.is_empty() { "none".into() } else { items.join(", ") })
    }
}

impl Cards {
    /// Returns the text equivalent: a line for each card's head, and one for each of its rows.
    pub fn describe(&self) -> Vec<String> {
        let mut lines = vec![];
        for card in &self.cards {
            if card.divider.is_cut {
                lines.push("The network is cut here.".into());
            }
            let name = join_non_empty(&[&card.title, &card.badge], ", ");
            lines.push(format!("{name}: {}", join_non_empty(&[&card.headline, &card.note], ". ")));
            lines.extend(card.rows.iter().map(Row::describe));
        }
        lines.extend(Some(self.footnote.clone()).filter(|footnote| !footnote.is_empty()));
        lines
    }
}

fn join_non_empty(parts: &[&str], separator: &str) -> String {
    parts.iter().copied().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(separator)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortened_row_keeps_the_named_item_and_counts_the_omitted_ones() {
        let shortened = |max, keep| {
            let mut row = Row::new("Row", (0..6).map(|n: u8| Item::new(n.to_string(), "")));
            row.shorten(max, keep);
            row.describe()
        };
        assert_eq!(shortened(2, 3), "Row: +2 (more), 2, 3, +2 (more)");
        assert_eq!(shortened(2, 6), "Row: +4 (more), 4, 5");
        assert_eq!(shortened(6, 5), "Row: 0, 1, 2, 3, 4, 5");
    }
}
