//! The details of a selected message.

use super::buttons::cause_button;
use super::card::DetailsCard;
use super::panels::value;
use super::sentence::reason;
use crate::protocols::is_user_program;
use crate::state::Scene;
use crate::ui::{Fact, Section};
use playground_engine::id::MessageId;
use playground_engine::view::{FlightFate, Loss, MessageView, StrokeEnd};
use yew::prelude::*;

/// Properties of [`MessageDetails`].
#[derive(Properties, PartialEq)]
pub(super) struct MessageDetailsProps {
    /// The current scene.
    pub scene: Scene,
    /// The message.
    pub id: MessageId,
}

/// A message's route, fate and fields, and why it was sent.
#[component]
pub(super) fn MessageDetails(MessageDetailsProps { scene, id }: &MessageDetailsProps) -> Html {
    let Some(message) = scene.session.borrow_mut().message(*id) else {
        return html! {
            <DetailsCard title={id.to_string()}>
                <p>{ "At this step the message has not been sent yet." }</p>
            </DetailsCard>
        };
    };
    let kind = scene.meta.message_name(message.kind);
    let (from, to) = (scene.node_name(message.from), scene.node_name(message.to));
    let title = scene.session.borrow_mut().message_label(*id).unwrap_or_else(|| kind.clone());
    // The author of a program needs the message's type, but a reader knows only the pictures.
    let has_type = is_user_program(scene.meta.slug) && title != kind;
    let subtitle = if has_type { format!("{kind} {id}") } else { id.to_string() };
    // A rule does not say which message it explains, so all reasons of the sending step are shown.
    let sending_step = scene.session.borrow_mut().steps(message.sent_step..message.sent_step + 1).pop();
    let reasons =
        sending_step.as_ref().map_or_else(Vec::new, |step| step.shown_whys(scene.meta.is_built_in_program()));
    html! {
        <DetailsCard {title} {subtitle}>
            <p>{ format!("{from} → {to}, sent at {}. {}", message.sent_at, describe_fate(scene, &message)) }</p>
            <Section title="Fields">
                <dl class="facts">
                    for field in &message.fields {
                        <Fact label={field.label.clone()}>{ value(scene, &field.value, None) }</Fact>
                    }
                </dl>
                if message.fields.is_empty() {
                    <p class="fine">{ "None." }</p>
                }
            </Section>
            <Section title="Why it was sent">
                { for reasons.iter().map(|why| reason(why, scene)) }
                { cause_button(&scene.dispatcher, message.sent_step) }
            </Section>
        </DetailsCard>
    }
}

/// Returns a sentence on what has become of a message, or what will.
fn describe_fate(scene: &Scene, message: &MessageView) -> String {
    match message.end {
        StrokeEnd::Delivered { at, step } => format!("Delivered at {at}, step {step}."),
        StrokeEnd::Lost { at, step, how } => {
            let how = match how {
                Loss::Chance => "lost to random packet loss",
                Loss::Cut => "lost in a partition",
                Loss::Down => "lost because its receiver was down",
                Loss::Hand => "lost to an injected fault",
            };
            format!("It was {how} at {at}, step {step}.")
        }
        StrokeEnd::InFlight { arrives_at } => {
            let flight = scene.frame.flights.iter().find(|flight| flight.id == message.id);
            match flight.map(|flight| flight.fate) {
                Some(FlightFate::Dies { at, at_cut: true }) => {
                    format!("It will be lost in a partition at {at}.")
                }
                Some(FlightFate::Dies { at, at_cut: false }) => format!("The network will lose it at {at}."),
                Some(FlightFate::HeldByHand) => "It is held until you deliver it.".into(),
                Some(FlightFate::Arrives) if scene.frame.manual => {
                    "It will be held until you deliver it.".into()
                }
                Some(FlightFate::HeldAtCut) => "It is held until the partition heals.".into(),
                Some(FlightFate::HeldAtDoor) => "It is queued until its receiver resumes.".into(),
                Some(FlightFate::HeldAtDisk) => {
                    "It has not left yet: its sender must first finish a write to disk.".into()
                }
                // Only `flight` includes a delay that was added after sending.
                Some(FlightFate::Arrives) | None => {
                    format!("It arrives at {}.", flight.map_or(arrives_at, |own| own.arrives_at))
                }
            }
        }
    }
}
