//! Animation between steps, outside the virtual DOM.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// Updates elements for a simulated time, given in microseconds.
type Paint = Box<dyn Fn(f64)>;

/// The displayed simulated time, and the functions that animate elements by it.
///
/// A component renders its elements once for each step and registers a function that sets their attributes. The player calls
/// [`Painter::paint`] once for each animation frame, so no virtual tree is compared sixty times a second.
#[derive(Clone, Default)]
pub struct Painter(Rc<Registry>);

#[derive(Default)]
struct Registry {
    now_us: Cell<f64>,
    functions: RefCell<Vec<(u32, Paint)>>,
    next_id: Cell<u32>,
}

impl Painter {
    /// Returns the displayed time in microseconds. It lies between the current step and the next.
    pub fn now_us(&self) -> f64 {
        self.0.now_us.get()
    }

    /// Sets the displayed time and calls every registered function with it.
    pub fn paint(&self, now_us: f64) {
        self.0.now_us.set(now_us);
        for (_, paint) in self.0.functions.borrow().iter() {
            paint(now_us);
        }
    }

    /// Registers a function until the returned guard is dropped.
    #[must_use]
    pub fn register(&self, paint: impl Fn(f64) + 'static) -> PaintGuard {
        let id = self.0.next_id.get();
        self.0.next_id.set(id.wrapping_add(1));
        self.0.functions.borrow_mut().push((id, Box::new(paint)));
        PaintGuard { painter: self.clone(), id }
    }
}

impl PartialEq for Painter {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Keeps a function registered with a [`Painter`].
pub struct PaintGuard {
    painter: Painter,
    id: u32,
}

impl Drop for PaintGuard {
    fn drop(&mut self) {
        self.painter.0.functions.borrow_mut().retain(|(id, _)| *id != self.id);
    }
}
