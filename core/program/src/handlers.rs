//! Runs a program's handlers, and applies their effects.

use crate::call::{CLOCK, Handled};
use crate::catalogue::is_built_in_program;
use crate::description::{Handler, wording};
use crate::error::{ProgramError, one_line};
use crate::evaluation::{Evaluation, TimerChange, Trigger};
use crate::protocol::Interpreted;
use crate::recorder::HandlerCall;
use crate::state::State;
use crate::workload::{ClientEvent, Reply};
use playground_engine::id::OperationId;
use playground_engine::internal::Citation;
use playground_engine::prelude::*;
use playground_engine::rule::Wording;
use std::sync::Arc;

/// Limit on the simulator's event queue, to detect message floods. A handler fails if it sends while more events than this are queued.
const SCHEDULED_MAX: usize = 10_000;

static STOPS: Wording = wording("stop", "{me} has stopped: ", "the program");
static IGNORES_REPLY: Wording =
    wording("ignore", "{me} ignores a reply to a call that has ended: ", "the program");

impl Interpreted {
    /// Runs `handler` and applies its effects, unless an earlier error has stopped the node.
    /// `reusing` is the operation whose request the handler gets with a [reused id](crate::repeated_inputs).
    pub(crate) fn run(
        &self,
        ctx: &mut Ctx<'_, Self>,
        state: &mut State,
        handler: &'static Handler,
        trigger: Trigger<'_>,
        reusing: Option<OperationId>,
    ) {
        state.client_events.clear();
        if state.error.is_none() {
            let me = ctx.me();
            if self.program.definition.is_timed {
                // The model checker has no times to give to properties. Once a clock has been read, the model checker proves nothing.
                ctx.clock();
            }
            let mut answer = |missing_input| self.input(ctx, missing_input);
            let result = self.evaluate(me, state, handler, trigger, &mut answer).and_then(|evaluation| {
                self.recorder.note(|| HandlerCall::new(me, handler, trigger, &evaluation));
                let handled = &evaluation.handled;
                state.handled.0 = Some(Arc::clone(handled));
                if handled.is_late_reply {
                    ctx.why_with_text(&IGNORES_REPLY, &handler.name.into());
                    return Ok(());
                }
                self.give_reasons(ctx, state, handled);
                // A reason or an error takes the place of the step's usual sentence.
                let is_minor = handled.is_routine || handled.thrown.is_some() || !handled.reasons.is_empty();
                let rule = if is_minor { &handler.runs_routinely } else { &handler.runs };
                // A built-in program is told in words, so its restart keeps the step's title.
                let is_untold =
                    matches!(trigger, Trigger::Start) && is_built_in_program(self.program.source.slug());
                match handled.guards.first().filter(|_| handled.reasons.is_empty()) {
                    _ if is_untold => {}
                    Some(guards) => ctx.why_with_guards(rule, &handled.summary, guards, None),
                    None => ctx.why_with_text(rule, &handled.summary),
                }
                if let Trigger::Message(src, json) = trigger {
                    ctx.why_with_text(
                        &handler.reports,
                        &["gets ", &one_line(json), " from ", src].concat().into(),
                    );
                }
                handled.reports.iter().for_each(|text| ctx.why_with_text(&handler.reports, text));
                match handled.thrown.clone() {
                    Some(thrown) => Err(ProgramError::thrown(thrown, self.program.source.text())),
                    None => self.apply(ctx, state, evaluation, reusing).map_err(ProgramError::new),
                }
            });
            state.error = result.err().map(|error| error.within(handler.runs.id, Some(handler.line)));
        }
        if let Some(error) = &state.error {
            ctx.why_with_text(&STOPS, &error.to_string().into());
        }
    }

    /// Returns the clock's reading or the random choice that a handler asks for.
    pub(crate) fn input(&self, ctx: &mut Ctx<'_, Self>, missing_input: u32) -> u64 {
        match missing_input {
            CLOCK => ctx.clock().0,
            _ if self.program.definition.repeats_inputs => 0,
            options => ctx.choose(options).into(),
        }
    }

    /// Records the handler's `node.why` explanations for this step.
    /// They are attributed to a faulty variant if rerunning the handler without faulty variants gives different effects.
    fn give_reasons(&self, ctx: &mut Ctx<'_, Self>, state: &State, handled: &Handled) {
        let is_faulty =
            self.correct_setup.as_ref().filter(|_| !handled.reasons.is_empty()).is_some_and(|setup| {
                let correct = self.call_handler(handled.input.replacen(&*self.setup, setup, 1), state);
                correct.is_ok_and(|own| {
                    (&own.fields, &own.sent, &own.timers) != (&handled.fields, &handled.sent, &handled.timers)
                })
            });
        for ((rule, text, citation), guards) in handled.reasons.iter().zip(&handled.guards) {
            let faulty = is_faulty.then(|| {
                let section = format!("a faulty variant; compare {}", citation.section);
                Arc::new(Citation { section, mark: citation.mark.clone() })
            });
            ctx.why_with_guards(rule, text, guards, faulty.as_ref().or(Some(citation)));
        }
    }

    fn apply(
        &self,
        ctx: &mut Ctx<'_, Self>,
        state: &mut State,
        evaluation: Evaluation<'_>,
        reusing: Option<OperationId>,
    ) -> Result<(), String> {
        let Evaluation { handled, placeholders, pending, timers } = evaluation;
        state.fields = handled.fields.clone();
        state.pending = pending;
        for TimerChange { timer, delay_us, .. } in timers {
            match delay_us {
                Some((min_us, max_us)) => ctx.set_timer(timer, min_us, max_us),
                None => ctx.cancel_timer(timer),
            }
        }
        for (to, kind, json) in &handled.sent {
            let json = &*placeholders.fill(json);
            match self.roster.iter().position(|member| member.name == *to) {
                Some(_) if ctx.scheduled_count() > SCHEDULED_MAX => {
                    return Err(format!(
                        "more than {SCHEDULED_MAX} messages are in flight. Each message may be causing several more"
                    ));
                }
                Some(to) => ctx.send(
                    NodeId::at(to),
                    self.message(kind, json).ok_or("it sends an unknown type of message")?,
                ),
                None => {
                    let mut reply = Reply::read(json, self.ids)?;
                    if self.has_reused_id(&reply) {
                        // In any other handler, this is a second reply, which does not count.
                        let Some(operation) = reusing else { continue };
                        reply.request = operation;
                    }
                    reply.outcome().into_iter().for_each(|outcome| ctx.returned(reply.request, outcome));
                    state.client_events.push(ClientEvent::Reply(reply));
                }
            }
        }
        Ok(())
    }
}
