//! Rewrites a module so that it reports its work and the growth of its memory.
//!
//! Browsers have no limits on either, and each native engine counts in its own way. A unit of work is a function call, an iteration of
//! a loop, or 64 bytes of a bulk instruction. The module subtracts these units from a global counter, and calls a hook when the counter is negative.

use crate::go;
use crate::wasi::Import;
use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, EntityType, Function, GlobalSection, GlobalType, ImportSection,
    Instruction, Module, SectionId, TableType, TypeSection, ValType,
};
use wasmparser::{Operator, Parser};

/// Function index of the hook that reports computation. The [hooks](Import::hooks) are imported before all other functions.
const WORK_HOOK: u32 = 0;
const GROW_HOOK: u32 = 1;
const HOOK_COUNT: u32 = 2;

/// The numbers of types, globals and imports in the original module. Added types and globals get the indices after them.
#[derive(Clone, Copy)]
pub(crate) struct Counts {
    pub(crate) types: u32,
    pub(crate) globals: u32,
    pub(crate) imports: u32,
}

/// Instruments the module `bytes` to report its computation and memory growth, and replaces the functions at `signal_waits` with
/// [no-ops](go). The module must have import and export sections.
pub(crate) fn add(bytes: &[u8], counts: Counts, signal_waits: Vec<u32>) -> Result<Vec<u8>, String> {
    let (mut module, mut metering) =
        (Module::new(), Metering { counts, signal_waits, has_added_globals: false });
    match metering.parse_core_module(&mut module, Parser::new(0), bytes) {
        Ok(()) => Ok(module.finish()),
        Err(Error::ParseError(error)) => Err(damaged(error)),
        Err(error) => Err(format!("it is damaged: {error}")),
    }
}

struct Metering {
    counts: Counts,
    signal_waits: Vec<u32>,
    has_added_globals: bool,
}

type Rewritten<T = ()> = Result<T, Error<&'static str>>;

impl Metering {
    /// Appends two globals: the counter of remaining work units, and a temporary for the length operand of a bulk instruction.
    fn add_globals(&mut self, globals: &mut GlobalSection) {
        let integer = GlobalType { val_type: ValType::I32, mutable: true, shared: false };
        globals.global(integer, &ConstExpr::i32_const(0)).global(integer, &ConstExpr::i32_const(0));
        self.has_added_globals = true;
    }

    /// Emits code that subtracts the value computed by `amount` from the work counter, and calls the work hook if the counter becomes negative.
    fn charge(&self, function: &mut Function, amount: &[Instruction<'_>]) {
        let counter = self.counts.globals;
        function.instructions().global_get(counter);
        for instruction in amount {
            function.instruction(instruction);
        }
        let mut code = function.instructions();
        code.i32_sub().global_set(counter);
        code.global_get(counter).i32_const(0).i32_lt_s().if_(BlockType::Empty);
        code.global_get(counter).call(WORK_HOOK).global_set(counter).end();
    }

    /// Emits code that charges `length >> shift` work units, where `length` is the value on top of the stack. The stack is left unchanged.
    fn charge_length(&self, function: &mut Function, shift: i32) {
        let length = self.counts.globals + 1;
        function.instructions().global_set(length).global_get(length);
        self.charge(
            function,
            &[Instruction::GlobalGet(length), Instruction::I32Const(shift), Instruction::I32ShrU],
        );
    }
}

impl Reencode for Metering {
    type Error = &'static str;

    fn function_index(&mut self, index: u32) -> Rewritten<u32> {
        Ok(index.saturating_add(HOOK_COUNT))
    }

    /// Rejects a global index that is out of range in the original module, since it could refer to the work counter that is added.
    fn global_index(&mut self, index: u32) -> Rewritten<u32> {
        if index < self.counts.globals {
            Ok(index)
        } else {
            Err(Error::UserError("it uses a global that it lacks"))
        }
    }

    fn table_type(&mut self, table: wasmparser::TableType) -> Rewritten<TableType> {
        Ok(TableType { maximum: Some(table.initial), ..utils::table_type(self, table)? })
    }

    fn parse_custom_section(&mut self, _: &mut Module, _: wasmparser::CustomSectionReader<'_>) -> Rewritten {
        Ok(())
    }

    fn parse_type_section(
        &mut self,
        types: &mut TypeSection,
        own: wasmparser::TypeSectionReader<'_>,
    ) -> Rewritten {
        utils::parse_type_section(self, types, own)?;
        types.ty().function([ValType::I32], [ValType::I32]);
        Ok(())
    }

    fn parse_import_section(
        &mut self,
        imports: &mut ImportSection,
        own: wasmparser::ImportSectionReader<'_>,
    ) -> Rewritten {
        for hook in Import::hooks() {
            imports.import("metering", hook.name(), EntityType::Function(self.counts.types));
        }
        utils::parse_import_section(self, imports, own)
    }

    fn parse_global_section(
        &mut self,
        globals: &mut GlobalSection,
        own: wasmparser::GlobalSectionReader<'_>,
    ) -> Rewritten {
        utils::parse_global_section(self, globals, own)?;
        self.add_globals(globals);
        Ok(())
    }

    fn intersperse_section_hook(
        &mut self,
        module: &mut Module,
        _: Option<SectionId>,
        next: Option<SectionId>,
    ) -> Rewritten {
        if next == Some(SectionId::Export) && !self.has_added_globals {
            let mut globals = GlobalSection::new();
            self.add_globals(&mut globals);
            module.section(&globals);
        }
        Ok(())
    }

    fn parse_function_body(
        &mut self,
        code: &mut CodeSection,
        body: wasmparser::FunctionBody<'_>,
    ) -> Rewritten {
        if self.signal_waits.contains(&(self.counts.imports + code.len())) {
            code.function(&go::empty_function());
            return Ok(());
        }
        let mut function = self.new_function_with_parsed_locals(&body)?;
        self.charge(&mut function, &[Instruction::I32Const(1)]);
        for operator in body.get_operators_reader()? {
            let operator = operator?;
            match operator {
                Operator::MemoryGrow { .. } => _ = function.instructions().call(GROW_HOOK),
                Operator::MemoryCopy { .. } | Operator::MemoryFill { .. } | Operator::MemoryInit { .. } => {
                    self.charge_length(&mut function, 6);
                }
                Operator::TableCopy { .. } | Operator::TableFill { .. } | Operator::TableInit { .. } => {
                    self.charge_length(&mut function, 3);
                }
                _ => {}
            }
            let is_loop = matches!(operator, Operator::Loop { .. });
            function.instruction(&self.instruction(operator)?);
            if is_loop {
                self.charge(&mut function, &[Instruction::I32Const(1)]);
            }
        }
        code.function(&function);
        Ok(())
    }
}

pub(crate) fn damaged(error: wasmparser::BinaryReaderError) -> String {
    format!(
        "it is damaged, or uses an unsupported extension of WebAssembly: {} at byte {}",
        error.message(),
        error.offset()
    )
}
