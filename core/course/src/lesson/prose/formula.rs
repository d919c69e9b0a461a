//! Converts TeX to MathML. The library's markup is read back into known elements, so none of it is trusted.

use super::{Prose, Tag};
use math_core::{LatexToMathML, MathCoreConfig, MathDisplay};
use roxmltree::{Document, Node};
use std::sync::LazyLock;

/// The elements that a formula may have.
pub const MATH_ELEMENTS: &[&str] = &[
    "math",
    "mfrac",
    "mi",
    "mmultiscripts",
    "mn",
    "mo",
    "mover",
    "mprescripts",
    "mroot",
    "mrow",
    "mspace",
    "msqrt",
    "msub",
    "msubsup",
    "msup",
    "mtable",
    "mtd",
    "mtext",
    "mtr",
    "munder",
    "munderover",
];

/// The attributes that a formula may have. None of them takes an address, a script or a style.
pub const MATH_ATTRIBUTES: &[&str] = &[
    "accent",
    "accentunder",
    "alttext",
    "data-layout",
    "display",
    "displaystyle",
    "form",
    "largeop",
    "linethickness",
    "lspace",
    "mathvariant",
    "maxsize",
    "minsize",
    "movablelimits",
    "rspace",
    "scriptlevel",
    "stretchy",
    "symmetric",
    "width",
];

/// The library's styles, which the page's content policy forbids, and the words for them in `data-layout`.
const LAYOUTS: [(&str, &str); 6] = [
    ("text-align: left", "left"),
    ("text-align: right", "right"),
    ("padding-left: 0;", "tight-left"),
    ("padding-right: 0;", "tight-right"),
    ("border-left", "rule-left"),
    ("border-right", "rule-right"),
];

/// The invisible operator between a function and its argument.
pub(super) const APPLY_FUNCTION: &str = "\u{2061}";
/// The invisible operator between two factors.
pub(super) const INVISIBLE_TIMES: &str = "\u{2062}";
/// Macros for the commands that stored lessons may use and math-core lacks. Each entry is `name=definition`.
const MACROS: &str = r"Angstrom=Å Colon=\mathrel{∷} RR=\mathbb{R} astrosun=☉ backdprime=‶ backtrprime=‷ boxbox=\mathbin{⧈}
    boxbslash=\mathbin{⧅} boxslash=\mathbin{⧄} centerdot=\bullet dprime=″ earth=♁ euro=€ jupiter=♃ mars=♂ mercury=☿ neptune=♆
    odv=\frac{\mathrm{d}#1}{\mathrm{d}#2} qprime=⁗ saturn=♄ sun=☼ trprime=‴ uranus=♅ venus=♀ wideparen=\overset{⏜}{#1}";
/// The commands that define a macro. They are refused, because a recursive macro can overflow the stack.
const DEFINING_COMMANDS: [&str; 6] = ["def", "gdef", "let", "newcommand", "providecommand", "renewcommand"];

/// Maximum length of a formula, in characters.
const CHARS_MAX: usize = 2_000;
/// Maximum number of commands in a formula. The library may recurse for each.
const COMMANDS_MAX: usize = 100;
/// Maximum nesting of braces, and of elements.
const DEPTH_MAX: usize = 20;

/// Returns a formula's `math` element, or why there is none.
pub(super) fn convert(tex: &str, is_block: bool) -> Result<Prose, String> {
    check_size(tex)?;
    refuse_definitions(tex)?;
    let display = if is_block { MathDisplay::Block } else { MathDisplay::Inline };
    let markup = to_markup(tex, display)?;
    refuse_ignored_negations(tex, &markup, display)?;
    // The XML parser does not know these two HTML entities.
    let markup =
        markup.replace("&ApplyFunction;", APPLY_FUNCTION).replace("&InvisibleTimes;", INVISIBLE_TIMES);
    let document = Document::parse(&markup).map_err(|_| "it has a character that cannot stand there")?;
    let mut formula = read_node(document.root_element(), 0)?;
    if let Prose::Element(Tag::Math(_, attributes), _) = &mut formula {
        attributes.push(("alttext".into(), tex.trim().into()));
    }
    Ok(formula)
}

fn to_markup(tex: &str, display: MathDisplay) -> Result<String, String> {
    static CONVERTER: LazyLock<LatexToMathML> = LazyLock::new(|| {
        let macros = MACROS.split_whitespace().filter_map(|entry| entry.split_once('='));
        // `\widetilde` and `\widecheck` need this option.
        let config = MathCoreConfig { allow_unreliable_rendering: true, ..MathCoreConfig::default() };
        LatexToMathML::new(config, macros.map(|(name, tex)| (name.into(), tex.into())).collect())
            .expect("the macros are valid")
    });
    let result = CONVERTER.convert_with_local_state(tex, display);
    result.map(|result| result.mathml).map_err(|error| error.error_message().trim_end_matches('.').to_owned())
}

/// Returns the byte offset and the name of each command. A command such as `\\` or `\{` has an empty name.
fn commands(tex: &str) -> impl Iterator<Item = (usize, &str)> {
    let starts = tex.match_indices('\\').map(|(start, _)| start);
    // The second backslash of the line break `\\` begins no command.
    let begins_command =
        |start: &usize| (start - tex[..*start].trim_end_matches('\\').len()).is_multiple_of(2);
    starts.filter(begins_command).map(|start| {
        (
            start,
            tex[start + 1..].split(|letter: char| !letter.is_ascii_alphabetic()).next().unwrap_or_default(),
        )
    })
}

fn refuse_definitions(tex: &str) -> Result<(), String> {
    match commands(tex).find(|(_, name)| DEFINING_COMMANDS.contains(name)) {
        Some((_, name)) => Err(format!(r"\{name} defines a macro, which is not supported")),
        None => Ok(()),
    }
}

/// Refuses a `\not` that changes no symbol of `markup`. math-core ignores it before a negated symbol, as in `\not\neq`.
fn refuse_ignored_negations(tex: &str, markup: &str, display: MathDisplay) -> Result<(), String> {
    let symbols =
        |markup: &str| String::from_iter(markup.split('<').filter_map(|tag| Some(tag.split_once('>')?.1)));
    for (start, _) in commands(tex).filter(|(_, name)| *name == "not") {
        let without = format!("{} {}", &tex[..start], &tex[start + r"\not".len()..]);
        if to_markup(&without, display).is_ok_and(|other| symbols(&other) == symbols(markup)) {
            return Err(r"\not cannot negate the symbol after it".into());
        }
    }
    Ok(())
}

fn check_size(tex: &str) -> Result<(), String> {
    if tex.chars().count() > CHARS_MAX || tex.matches(['\\', '^', '_']).count() > COMMANDS_MAX {
        return Err(format!(
            "it may have at most {CHARS_MAX} characters, and {COMMANDS_MAX} commands and indices"
        ));
    }
    // A brace that is escaped or commented out closes nothing.
    let tex = tex.replace("\\\\", "").replace("\\{", "").replace("\\}", "").replace("\\%", "");
    let mut depth = 0_usize;
    for letter in tex.lines().flat_map(|line| line.chars().take_while(|letter| *letter != '%')) {
        match letter {
            '{' if depth == DEPTH_MAX => return Err(too_deep()),
            '{' => depth += 1,
            '}' => depth = depth.saturating_sub(1),
            _ => {}
        }
    }
    Ok(())
}

fn read_node(node: Node<'_, '_>, depth: usize) -> Result<Prose, String> {
    // The library sets `\textbf` and the like with HTML inside `mtext`.
    if !node.is_element() || node.parent().is_some_and(|parent| parent.has_tag_name("mtext")) {
        return Ok(Prose::Text(
            node.descendants().filter(Node::is_text).filter_map(|own| own.text()).collect(),
        ));
    }
    let name = node.tag_name().name();
    if !MATH_ELEMENTS.contains(&name) {
        return Err(format!("it needs “{name}”, which not every browser draws"));
    }
    if depth > DEPTH_MAX {
        return Err(too_deep());
    }
    let known = node.attributes().filter(|own| MATH_ATTRIBUTES.contains(&own.name()));
    let mut attributes: Vec<_> = known.map(|own| (own.name().into(), own.value().into())).collect();
    let style = node.attribute("style").unwrap_or_default();
    let layout: Vec<_> =
        LAYOUTS.iter().filter(|(own, _)| style.contains(own)).map(|(_, word)| *word).collect();
    if !layout.is_empty() {
        attributes.push(("data-layout".into(), layout.join(" ")));
    }
    let content = node.children().map(|child| read_node(child, depth + 1)).collect::<Result<_, _>>()?;
    Ok(Prose::Element(Tag::Math(name.into(), attributes), content))
}

fn too_deep() -> String {
    format!("it may be nested at most {DEPTH_MAX} deep")
}
