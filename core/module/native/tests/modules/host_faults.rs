//! A lack of memory in the host is not the module's failure.

use crate::{challenge, run};
use playground_module::{Engine, Test, prepare};
use playground_module_native::NativeEngine;

/// Builds a module that tries to grow its memory by one page, and exits. `limits` gives its initial and optional maximum page count.
fn growing(limits: &str) -> Vec<u8> {
    let text = format!(
        r#"(module
          (import "wasi_snapshot_preview1" "proc_exit" (func $exit (param i32)))
          (memory (export "memory") {limits})
          (func (export "_start") (drop (memory.grow (i32.const 1))) (call $exit (i32.const 2))))"#
    );
    wat::parse_str(text).unwrap()
}

#[test]
fn refused_memory_gives_no_verdict_unless_the_module_has_set_that_limit() {
    for limits in ["1", "1 1"] {
        assert!(run(&growing(limits)).unwrap().report.sentence.contains("exited with status 2"));
    }
    // Only the engine has the limit, so it refuses the page as a full machine would.
    let test = Test {
        module: &prepare(&growing("1")).unwrap(),
        engine: &NativeEngine::new(&prepare(&growing("1 1")).unwrap()).unwrap(),
        options: &challenge("1"),
        arguments: &[],
        is_cancelled: &|| false,
        log: &|_| {},
        on_second: &|_| {},
    };
    let error = pollster::block_on(test.run_seed(1)).err();
    assert_eq!(
        error.as_deref(),
        Some("this computer has too little free memory. Close other programs, and try again")
    );
}
