//! PBFT. Programs use this crate through `playground_core::protocols`.

pub mod pbft;

playground_engine::entries! {
    pbft::Pbft,
}
