//! Colours by their job. The page takes their values from its theme, and an export from a [`Palette`].

use playground_engine::protocol::Tone;

/// A colour of `static/styles/tokens.css`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Color {
    /// The background of a picture.
    Page,
    /// The inside of a node or a card.
    Surface,
    /// A shaded area.
    Inset,
    /// Primary text.
    Ink,
    /// Secondary text.
    Ink2,
    /// Labels.
    Ink3,
    /// Grid lines and idle links.
    Hairline,
    /// Outlines that carry meaning.
    Edge,
    /// The selection and the current step.
    Accent,
    /// The background of the selection.
    AccentSoft,
    /// What is broken or lost.
    Danger,
    /// The background of what is broken or lost.
    DangerSoft,
    /// Text on `Danger`.
    OnDanger,
    /// The background of what the last step changed.
    Changed,
    /// The first kind of message or value.
    ToneA,
    /// The second kind.
    ToneB,
    /// The colour of the third kind of message or value.
    ToneC,
    /// The fourth kind.
    ToneD,
    /// Routine messages.
    ToneE,
    /// Text on a tone.
    OnTone,
    /// The background of one side of a partition.
    SideA,
    /// The background of the other side.
    SideB,
}

/// The colours of an export.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Palette {
    /// The light theme, on white.
    Color,
    /// Black, white and greys, for print.
    Grey,
}

impl Color {
    /// The five tones, in order.
    pub const TONES: [Self; 5] = [Self::ToneA, Self::ToneB, Self::ToneC, Self::ToneD, Self::ToneE];

    /// Returns the CSS value that follows the page's theme.
    pub const fn css(self) -> &'static str {
        self.values().0
    }

    /// Returns red, green and blue.
    pub const fn rgb(self, palette: Palette) -> [u8; 3] {
        let (_, color, grey) = self.values();
        let [_, red, green, blue] = color.to_be_bytes();
        match palette {
            Palette::Color => [red, green, blue],
            Palette::Grey => [grey; 3],
        }
    }

    const fn values(self) -> (&'static str, u32, u8) {
        match self {
            Self::Page => ("var(--surface-0)", 0xffffff, 0xff),
            Self::Surface => ("var(--surface-1)", 0xffffff, 0xff),
            Self::Inset => ("var(--surface-2)", 0xeceae4, 0xea),
            Self::Ink => ("var(--ink-1)", 0x1b1d20, 0x00),
            Self::Ink2 => ("var(--ink-2)", 0x44484e, 0x33),
            Self::Ink3 => ("var(--ink-3)", 0x5f646b, 0x55),
            Self::Hairline => ("var(--hairline)", 0xd8d5cd, 0xc8),
            Self::Edge => ("var(--edge)", 0x83878c, 0x77),
            Self::Accent => ("var(--accent)", 0x5a3fd0, 0x22),
            Self::AccentSoft => ("var(--accent-soft)", 0xebe7fb, 0xe6),
            Self::Danger => ("var(--danger)", 0xbf1722, 0x00),
            Self::DangerSoft => ("var(--danger-soft)", 0xfbe9e8, 0xdc),
            Self::OnDanger => ("var(--on-danger)", 0xffffff, 0xff),
            Self::Changed => ("var(--changed)", 0xfdf3c8, 0xf0),
            Self::ToneA => ("var(--tone-a)", 0x0072b2, 0x74),
            Self::ToneB => ("var(--tone-b)", 0xb35f00, 0x2a),
            Self::ToneC => ("var(--tone-c)", 0x008060, 0x50),
            Self::ToneD => ("var(--tone-d)", 0xb0508a, 0x3c),
            Self::ToneE => ("var(--tone-e)", 0x66727e, 0x76),
            Self::OnTone => ("var(--on-tone)", 0xffffff, 0xff),
            Self::SideA => ("var(--side-a)", 0xeceae4, 0xe4),
            Self::SideB => ("var(--side-b)", 0xfdfdfb, 0xf4),
        }
    }
}

impl From<Tone> for Color {
    fn from(tone: Tone) -> Self {
        Self::TONES[tone as usize]
    }
}

#[cfg(test)]
mod tests {
    use super::Color::*;
    use super::*;

    #[test]
    fn exports_have_the_colours_of_the_light_theme() {
        let (light, _) = include_str!("../../../static/styles/tokens.css").split_once('}').unwrap();
        let neutral = [Surface, Inset, Ink, Ink2, Ink3, Hairline, Edge, OnTone, OnDanger];
        let hues = [Accent, AccentSoft, Danger, DangerSoft, Changed, SideA, SideB];
        for color in neutral.into_iter().chain(hues).chain(Color::TONES) {
            let (css, value, _) = color.values();
            let declaration =
                format!("{}: #{value:06x};", css.trim_start_matches("var(").trim_end_matches(')'));
            assert!(light.contains(&declaration), "{declaration}");
        }
    }
}
