//! The form that chooses a run: protocol, scenario, broken twins, parameters, seed, network. Made from the registry
//! alone.

use crate::about;
use crate::ask::{Ask, Dialog};
use crate::controls::params::{self, ParamsForm, value_of};
use crate::controls::pick::pick;
use crate::controls::{cut, network};
use crate::inspect::properties;
use crate::late::desk_wire::SKETCH;
use crate::scene::Scene;
use crate::tag::{button, div, number_field, said, tag, words};
use crate::tale::Telltale;
use playground_core::drawing;
use playground_core::protocol::Twin;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, titles};
use playground_core::scenario::{GROUPS, Scenario};
use std::rc::Rc;
use yew::prelude::*;

/// The current choice.
pub struct Choice {
    /// The picture.
    pub scene: Scene,
    /// The protocol.
    pub entry: &'static Entry,
    /// The scenario, if the run came from one.
    pub scenario: Option<&'static Scenario>,
    /// The run.
    pub recipe: Rc<Recipe>,
    /// Where requests go.
    pub ask: Callback<Ask>,
}

/// The choice.
pub(crate) fn draw(props: &Choice) -> Html {
    let meta = props.entry.meta;
    let protocols = titles().iter().map(|title| (title.slug.into(), title.title.into())).collect();
    let on_protocol = props.ask.reform(Ask::Protocol);
    let on_change = props.ask.reform(Ask::Rule);
    let (changed, session) = (props.recipe.params.clone(), props.scene.session.clone());
    let form = ParamsForm { specs: meta.params, changed, session, on_change };
    let twins = meta.twins.iter().map(|twin| twin_row(props, twin));
    let profile = network::profile_at(&props.recipe, props.scene.frame.step);
    let cut =
        tag("details").put(words("summary", "Cut between two sides")).put(cut::draw(&props.scene)).done();
    let protocol = vec![
        pick("Protocol".into(), "", protocols, meta.slug, &on_protocol),
        div("p", "fine").text(meta.summary).done(),
        button("press", Ask::press(&props.ask, Ask::Dialog(Some(Dialog::Systems))))
            .text("All systems")
            .done(),
    ];
    let twins = div("ul", "twins").all(twins).done();
    div("div", "choice-body")
        .put(section("Protocol", protocol))
        .put(section("Scenario", vec![scenarios(props)]))
        .put_if((!meta.twins.is_empty()).then(|| section("Broken twins", vec![twins])))
        .put(section("Network", vec![network::draw(&props.scene, &profile), cut]))
        .put(section("Parameters", vec![seed_row(props), params::draw(&form)]))
        .put(about::draw(props.entry))
        .done()
}

fn section(title: &'static str, parts: Vec<Html>) -> Html {
    tag("section").put(words("h2", title)).all(parts).done()
}

fn scenarios(props: &Choice) -> Html {
    let row = |scenario: &'static Scenario| {
        let is_chosen = props.scenario.is_some_and(|chosen| chosen.id == scenario.id);
        let on_press = Ask::press(&props.ask, Ask::Scenario(scenario.id.into()));
        let row = button("item", on_press).truth("aria-pressed", is_chosen).text(scenario.title).done();
        tag("li").put(row).put_if(is_chosen.then(|| div("p", "fine").text(scenario.caption))).done()
    };
    let mut tale = props.entry.tale.map(|_| {
        let on_press = Ask::press(&props.ask, Ask::Tale(Telltale::Begin));
        tag("li").put(button("item", on_press).text("The first minute"))
    });
    let mut sketch = (props.entry.meta.slug == drawing::SLUG).then(|| {
        let on_press = Ask::press(&props.ask, Ask::Panel(SKETCH));
        tag("li").put(button("item", on_press).text("Draw a run of your own, or fill in its clocks"))
    });
    let mut list = div("ul", "scenarios");
    for (at, title) in GROUPS.into_iter().enumerate() {
        let group = props.entry.scenarios.iter().filter(|own| props.entry.group(own) == at);
        let group: Vec<Html> = group.map(row).collect();
        if !group.is_empty() {
            let heading = tag("li").put(words("h3", title));
            list = list.put(heading).put_if(tale.take()).put_if(sketch.take()).all(group);
        }
    }
    list.done()
}

/// A twin: switched on, the present run goes by the broken rule. The scenario made for it shows what that breaks.
fn twin_row(props: &Choice, twin: &'static Twin) -> Html {
    let specs = props.entry.meta.params;
    let is_on = twin.params.iter().all(|(id, value)| {
        specs
            .iter()
            .find(|spec| spec.id == *id)
            .is_some_and(|spec| value_of(spec, &props.recipe.params) == *value)
    });
    let is_shown = |scenario: &Scenario| props.scenario.is_some_and(|chosen| chosen.id == scenario.id);
    let story = props.entry.shows(twin).filter(|scenario| !is_shown(scenario)).map(|scenario| {
        let on_press = Ask::press(&props.ask, Ask::Scenario(scenario.id.into()));
        button("quiet", on_press).set("title", scenario.title).text("See it break").done()
    });
    let others = props.recipe.params.iter().filter(|(id, _)| !twin.params.iter().any(|(own, _)| id == own));
    let mut params: Vec<(String, u64)> = others.cloned().collect();
    if !is_on {
        params.extend(twin.params.iter().map(|(id, value)| ((*id).to_owned(), *value)));
    }
    let on_change = props.ask.reform(move |_: Event| Ask::Rule(params.clone()));
    let more = words("small", ["Breaks: ", properties::prose(&props.scene.frame, twin.breaks)].concat());
    let field = tag("input").set("type", "checkbox").checked(is_on).on_change(on_change).done();
    let label = div("label", "check").put(field).put(tag("span").text(twin.title).put(more)).done();
    tag("li").put(label).put_if(story).done()
}

fn seed_row(props: &Choice) -> Html {
    let on_change = props.ask.reform(Ask::Seed);
    let field = number_field("seed".into(), props.recipe.seed, (0, u64::MAX), on_change).done();
    let fresh = button("quiet", Ask::press(&props.ask, Ask::FreshSeed)).text("Fresh").done();
    div("div", "row")
        .put(tag("label").set("for", "seed").text("Seed"))
        .put(div("span", "measure").put(field).put(fresh))
        .put(said())
        .done()
}
