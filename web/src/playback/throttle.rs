//! Which animation frames take a picture while time runs: where pictures make frames late, fewer are taken, since nobody sees
//! steps that stand so shortly.

/// An animation frame that takes longer than this has missed its turn.
const TURN_MS: f64 = 20.0;
/// While time runs, pictures that make frames miss their turn take one such frame in so many times its length.
const PICTURE_SHARE: f64 = 8.0;

/// How long pictures take, while time runs. Whenever it rests, that is forgotten: how long it rested is no picture's fault.
#[derive(Debug, Default)]
pub struct Glances {
    /// When the last one was taken.
    taken_ms: Option<f64>,
    /// How long it was until the next animation frame; `None` before that.
    took_ms: Option<f64>,
}

impl Glances {
    /// Whether a picture may be taken in this animation frame.
    pub fn is_due(&mut self, now_ms: f64) -> bool {
        let Some(taken_ms) = self.taken_ms else { return true };
        let since_ms = now_ms - taken_ms;
        let took_ms = *self.took_ms.get_or_insert(since_ms);
        took_ms <= TURN_MS || since_ms >= took_ms * PICTURE_SHARE
    }

    /// A picture was taken.
    pub fn take(&mut self, now_ms: f64) {
        *self = Self { taken_ms: Some(now_ms), took_ms: None };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The times of the pictures among animation frames, if a frame with a picture takes `picture_ms` and others 16.
    fn pictures(picture_ms: f64) -> Vec<f64> {
        let (mut glances, mut now_ms, mut taken) = (Glances::default(), 5_000.0, vec![]);
        while now_ms < 5_400.0 {
            let is_due = glances.is_due(now_ms);
            if is_due {
                glances.take(now_ms);
                taken.push(now_ms - 5_000.0);
            }
            now_ms += if is_due { picture_ms } else { 16.0 };
        }
        taken
    }

    #[test]
    fn the_first_picture_is_due_at_once_however_young_the_page_is() {
        assert!(Glances::default().is_due(750.0));
    }

    #[test]
    fn pictures_that_cost_frames_their_turn_are_taken_less_often() {
        assert_eq!(pictures(16.0).len(), 25, "one in each frame");
        // 40 ms for a picture, and then as many frames as fill eight times that.
        assert_eq!(pictures(40.0), [0.0, 328.0]);
    }
}
