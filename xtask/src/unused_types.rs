//! Removes the function types that a wasm module does not use. The splitter gives each chunk all types of the whole module.

use std::convert::Infallible;

use anyhow::Result;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{Module, TypeSection};
use wasmparser::{Parser, TypeSectionReader};

/// Returns the module in `bytes` without its unused types.
pub(crate) fn remove(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut renumbering = Renumbering { used: vec![] };
    // The types come first in a module, so the first pass only finds those in use.
    renumbering.parse_core_module(&mut Module::new(), Parser::new(0), bytes)?;
    let mut module = Module::new();
    renumbering.parse_core_module(&mut module, Parser::new(0), bytes)?;
    Ok(module.finish())
}

struct Renumbering {
    /// The old index of each type, by its new index.
    used: Vec<u32>,
}

impl Reencode for Renumbering {
    type Error = Infallible;

    fn type_index(&mut self, index: u32) -> Result<u32, Error> {
        if !self.used.contains(&index) {
            self.used.push(index);
        }
        Ok(self.used.iter().take_while(|own| **own != index).count() as u32)
    }

    fn parse_type_section(
        &mut self,
        section: &mut TypeSection,
        reader: TypeSectionReader<'_>,
    ) -> Result<(), Error> {
        let types = reader.into_iter_err_on_gc_types().collect::<Result<Vec<_>, _>>()?;
        for index in self.used.clone() {
            section.ty().func_type(&self.func_type(types[index as usize].clone())?);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{EntityType, ImportSection, ValType};

    /// Returns a module with a type for each parameter, which imports a function of the type at `index`.
    fn module(parameters: &[ValType], index: u32) -> Vec<u8> {
        let (mut types, mut imports, mut module) = (TypeSection::new(), ImportSection::new(), Module::new());
        parameters.iter().for_each(|parameter| types.ty().function([*parameter], []));
        module.section(&types).section(imports.import("base", "f", EntityType::Function(index)));
        module.finish()
    }

    #[test]
    fn only_the_type_in_use_stays_and_gets_a_new_index() {
        let whole = module(&[ValType::I32, ValType::F64, ValType::I64], 1);
        assert_eq!(remove(&whole).unwrap(), module(&[ValType::F64], 0));
    }
}
