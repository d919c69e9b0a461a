//! Generates `docs/program-api.md` from `program.d.ts`, in which a blank line separates the types, and each member has its own line.

use expect_test::expect_file;

use crate::markdown::{Markdown, escape};
use crate::page::root;

const INTRODUCTION: &str = "\
<!-- Generated from core/program/program.d.ts. To update: cargo xtask generate docs -->

# Program API

A [program](programs.md) exports one [`Program`](#program), and each of its handlers gets a [`Node`](#node). This page gives the types
in TypeScript's notation, where `?` marks an optional field. The program itself is plain JavaScript.";

/// The TypeScript types that every program uses, which the API reference lists first.
const MAIN_TYPES: [&str; 5] = ["Node", "Actions", "Message", "Body", "Program"];

#[test]
fn the_page_of_the_api_matches_the_type_declarations() {
    let mut declarations = Vec::from_iter(include_str!("../../../core/program/program.d.ts").split("\n\n"));
    declarations.sort_by_key(|own| MAIN_TYPES.iter().take_while(|name| **name != name_of(own)).count());
    let mut out = Markdown::default();
    out.raw(INTRODUCTION);
    for declaration in declarations {
        write_type(&mut out, declaration);
    }
    expect_file![root().join("docs/program-api.md")].assert_eq(&out.finish());
}

/// Returns the name after `export interface` or `export type`.
fn name_of(declaration: &str) -> &str {
    let line = declaration.lines().find(|line| line.starts_with("export ")).expect(declaration);
    line.split([' ', '<']).nth(2).expect(line)
}

fn write_type(out: &mut Markdown, declaration: &str) {
    out.raw(&format!("## {}", name_of(declaration)));
    let (mut comment, mut members) = (vec![], vec![]);
    for line in declaration.lines().filter(|line| !line.trim().starts_with('}')) {
        if line.trim().starts_with(['/', '*']) {
            comment.extend(line.trim().trim_matches(['/', '*']).split_whitespace());
            continue;
        }
        let code = line.trim().trim_end_matches([';', '{', ':', ' ']);
        let meaning = escape(&std::mem::take(&mut comment).join(" "));
        assert!(!meaning.is_empty(), "wanted a comment on {code}");
        if let Some(head) = code.strip_prefix("export ") {
            out.paragraph(&meaning);
            if let Some((_, base)) = head.split_once(" extends ") {
                out.paragraph(&format!("It also has the members of `{base}`."));
            } else if head.starts_with("type ") {
                out.paragraph(&format!("`{head}`"));
            }
        } else {
            // A nested object becomes a nested list.
            let indent = &line[2..line.len() - line.trim_start().len()];
            members.push(format!("{indent}- `{code}`\\\n{indent}  {meaning}"));
        }
    }
    if !members.is_empty() {
        out.raw(&members.join("\n\n"));
    }
}
