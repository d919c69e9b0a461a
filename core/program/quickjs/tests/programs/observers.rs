//! The result of a property is reused while nothing changes that the property reads, and no longer.

use crate::{failure, play};
use playground_core::recipe::Recipe;
use playground_core::script::play_on;
use playground_program::{Catalogue, Programs};
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};

/// Returns a program with the property `holds`. Step 2 sets `armed`, and step 4 sets `early` and `late`. `late` is the last of the 32 fields.
fn program(holds: &str) -> String {
    let padding = String::from_iter((0..28).map(|index| format!("unused{index}: 0, ")));
    format!(
        "export default {{
           nodes: 1, timed: true, state: {{ ticks: 0, armed: 0, early: 0, {padding} late: 0 }},
           start: (node) => node.setTimer('tick', 5),
           timers: {{ tick(node) {{
             const {{ state }} = node;
             if (++state.ticks === 2) state.armed = 1;
             if (state.ticks === 4) state.early = state.late = 1;
             node.setTimer('tick', 5);
           }} }},
           always: {{ fine: ([{{ state }}], run) => {holds} || 'no' }},
         }}"
    )
}

#[test]
fn a_property_notices_a_change_however_it_reads() {
    for holds in [
        "state.early === 0",
        "state.late === 0",
        "!state.armed || state.early === 0",
        "({ ...state }).early === 0",
        "!JSON.stringify(state).includes('\"early\":1')",
        "Object.values(state)[2] === 0",
        "Object.getOwnPropertyDescriptor(state, 'early').value === 0",
        "run.nowMs < 20",
        "({ ...run }).nowMs < 20",
        "(run.memory.count = (run.memory.count ?? 0) + 1) < 5",
    ] {
        assert_eq!(failure(&play(&program(holds), "run 6 steps")), "fine at 4: no", "{holds}");
    }
}

#[test]
fn a_property_is_called_again_only_when_a_field_that_it_reads_has_changed() {
    static PROGRAMS: Programs = Programs::new();
    static CALLS: AtomicU32 = AtomicU32::new(0);
    PROGRAMS.set_interpreter(|input| {
        CALLS.fetch_add(input.starts_with("check ").into(), Relaxed);
        playground_quickjs::call(input)
    });
    let entry =
        &Catalogue::new(&[], &PROGRAMS).load(&program("state.armed + state.early < 9")).unwrap().entry;
    let mut session = entry.open(&Recipe::new(entry.meta.slug)).unwrap();
    play_on(&mut session, "run 50 steps").unwrap();
    // At the start, and at steps 2 and 4.
    assert_eq!(CALLS.load(Relaxed), 3);
}
