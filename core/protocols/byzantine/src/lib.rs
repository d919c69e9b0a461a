//! PBFT. Programs use this crate through `playground_core::protocols`.

pub mod pbft;

playground_engine::systems! {
    pbft::Pbft,
}
