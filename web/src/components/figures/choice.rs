//! The choice of one figure, where the room is too small for several.

use playground_engine::view::figure::Figure;
use playground_scene::stage::compact::main_figure;
use std::rc::Rc;
use yew::prelude::*;

/// The figure to show if only one fits.
pub(super) struct Choice {
    pub(super) index: usize,
    /// The button that shows the next figure.
    pub(super) switch: Html,
}

/// Returns the figure that the user has chosen in this run, or else the first harmful figure, or else the first figure.
/// Returns `None` unless `has_choice` is true.
#[hook]
pub(super) fn use_choice(run_id: u32, figures: Rc<Vec<Figure>>, has_choice: bool) -> Option<Choice> {
    let chosen = use_state(|| None::<(u32, usize)>);
    let count = figures.len();
    has_choice.then(|| {
        let index = match *chosen {
            Some((id, index)) if id == run_id && index < count => index,
            _ => main_figure(&figures),
        };
        let next = (index + 1) % count;
        let position = format!("{}/{count}", index + 1);
        let label = format!("Figure {position}. Show the next figure: {}", figures[next].title);
        let setter = chosen.setter();
        let onclick = Callback::from(move |_: MouseEvent| setter.set(Some((run_id, next))));
        let switch = html! {
            <button type="button" class="figure-switch" aria-label={label} {onclick}>{ position }</button>
        };
        Choice { index, switch }
    })
}
