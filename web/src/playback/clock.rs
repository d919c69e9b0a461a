//! The animation frames that drive playback, in the simulator and in the viewer of recordings.

use crate::ui::dom;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use yew::Callback;

/// Upper limit on the elapsed time counted for one animation frame, in milliseconds, so that playback does not jump when a hidden tab reappears.
const FRAME_MS_MAX: f64 = 100.0;

/// A wrapper for `requestAnimationFrame` with at most one pending request, which is cancelled on drop.
pub struct FrameClock {
    on_frame: Closure<dyn Fn(f64)>,
    requested: Option<i32>,
}

impl FrameClock {
    /// Creates a clock that calls `on_frame` with the wall time of each requested frame.
    pub fn new(on_frame: Callback<f64>) -> Self {
        Self { on_frame: Closure::new(move |wall_ms| on_frame.emit(wall_ms)), requested: None }
    }

    /// Returns the milliseconds from the previous animation frame (`last_ms`) to `wall_ms`, capped at `FRAME_MS_MAX`; 0 if there was none.
    pub fn elapsed_ms(last_ms: Option<f64>, wall_ms: f64) -> f64 {
        (wall_ms - last_ms.unwrap_or(wall_ms)).clamp(0.0, FRAME_MS_MAX)
    }

    /// Requests an animation frame, replacing any pending request.
    pub fn request(&mut self) {
        self.cancel();
        self.requested = dom::window().request_animation_frame(self.on_frame.as_ref().unchecked_ref()).ok();
    }

    /// Cancels the pending request for an animation frame, if any.
    pub fn cancel(&mut self) {
        if let Some(id) = self.requested.take() {
            let _ = dom::window().cancel_animation_frame(id);
        }
    }
}

impl Drop for FrameClock {
    fn drop(&mut self) {
        self.cancel();
    }
}
