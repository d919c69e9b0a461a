//! The slides of one page, as small pictures, and the prose that is on none of them.

use crate::components::prose::lesson_line;
use crate::components::slide_picture::room_of;
use crate::components::slide_text::{place_name, slide_text};
use crate::protocols;
use crate::ui::{dom, paint};
use gloo_timers::callback::Interval;
use playground_course::lesson::Page;
use playground_course::slides::{Content, Deck, Slide, TextPlace, label, omitted_prose};
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_scene::slide::{Room, Survey};
use yew::prelude::*;

/// How long one replay may block the page at a time.
const SLICE_MS: f64 = 4.0;
/// The number of steps between two looks at the clock.
const SLICE_STEPS: u64 = 50;

/// The room that a screen of 1280 × 720 pixels leaves for the picture, by the text of the slide.
const UNDER_CAPTION: Room = Room::new(1248.0, 560.0);
const UNDER_QUESTION: Room = Room::new(1248.0, 460.0);
const BESIDE_TEXT: Room = Room::new(810.0, 640.0);

/// Renders the slides of the page at `index`.
pub(super) fn page_slides(deck: &Deck, index: usize, page: &Page) -> Html {
    let language = deck.language.as_deref();
    let omitted = omitted_prose(page);
    html! {
        <>
            <ol class="preview-slides" aria-label="Slides">
                for slide in deck.slides.iter().filter(|slide| slide.page == index) {
                    <li>
                        <div class="present-slide" data-place={place_name(slide)}>
                            <div class="present-words">{ slide_text(slide, None, language) }</div>
                            if slide.picture.is_some() {
                                <StillPicture run={slide.run.clone()} room={room(slide)} />
                            }
                        </div>
                    </li>
                }
            </ol>
            if !omitted.is_empty() {
                <div class="preview-omitted">
                    <b>{ "On no slide" }</b>
                    for block in omitted {
                        <p>{ lesson_line(&label(block), language) }</p>
                    }
                </div>
            }
        </>
    }
}

fn room(slide: &Slide) -> Room {
    let room = match (&slide.content, slide.text_place()) {
        (Content::Question(_) | Content::Answer(_), _) => UNDER_QUESTION,
        (_, TextPlace::Above) => UNDER_CAPTION,
        _ => BESIDE_TEXT,
    };
    room_of(slide, room)
}

#[derive(Properties, Clone, PartialEq)]
struct StillPictureProps {
    run: Recipe,
    room: Room,
}

/// The last step of a run, which is replayed in slices.
#[component]
fn StillPicture(props: &StillPictureProps) -> Html {
    let drawn = use_state(|| None::<(StillPictureProps, Html)>);
    let picture = drawn.as_ref().filter(|(own, _)| own == props).map(|(_, picture)| picture.clone());
    let set_drawn = drawn.setter();
    use_effect_with(picture.is_none().then(|| props.clone()), move |wanted| {
        let timer = wanted.clone().and_then(|wanted| {
            let mut session = protocols::entry_of(&wanted.run).ok()?.begin(&wanted.run).ok()?;
            Some(Interval::new(0, move || {
                if replay_slice(&mut session, wanted.run.length) {
                    let still = Survey::of(&mut session, None).still(&wanted.room);
                    set_drawn.set(Some((wanted.clone(), paint::magnified(&still.picture, still.zoom))));
                }
            }))
        });
        move || drop(timer)
    });
    html! { <div class="present-picture" aria-hidden="true">{ picture }</div> }
}

/// Steps towards `last` for one slice, and returns whether the replay has ended.
fn replay_slice(session: &mut Session, last: u64) -> bool {
    let deadline_ms = dom::wall_ms() + SLICE_MS;
    while dom::wall_ms() < deadline_ms {
        let before = session.present();
        if session.approach(last, SLICE_STEPS).is_err() || [before, last].contains(&session.present()) {
            return true;
        }
    }
    false
}
