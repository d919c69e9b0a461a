/** The scripts of `core/program/runtime/`, joined into one script whose value is a function. `xtask/src/bundle.rs` writes this module. */
declare const runtime: string;
export default runtime;
