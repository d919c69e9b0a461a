//! Parses a Markdown page into the parts that are checked.

use std::fs;
use std::path::Path;

use pulldown_cmark::{BrokenLink, CodeBlockKind, Event, LinkType, Options, Parser, Tag, TagEnd};

/// The subfolders of `docs/` that hold chapters of the manual.
pub(crate) const SUBFOLDERS: [&str; 3] = ["docs/systems", "docs/questions", "docs/failures"];

/// A parsed page. Line numbers count from 1.
#[derive(Debug, Default)]
pub(crate) struct Page {
    /// Path from the repository's root, with `/` as separator.
    pub(crate) path: String,
    /// The anchor of each heading, as GitHub derives it.
    pub(crate) anchors: Vec<String>,
    /// Links and images, including those written as HTML.
    pub(crate) links: Vec<Link>,
    /// Line and label of each `[text][label]` whose label is not defined.
    pub(crate) undefined_references: Vec<(usize, String)>,
    /// Line and text of each code span.
    pub(crate) code_spans: Vec<(usize, String)>,
    /// Fenced code blocks.
    pub(crate) blocks: Vec<Block>,
}

/// A link or an image.
#[derive(Debug)]
pub(crate) struct Link {
    pub(crate) line: usize,
    /// The URL as written.
    pub(crate) target: String,
}

/// A fenced code block.
#[derive(Debug)]
pub(crate) struct Block {
    /// Line of the opening fence.
    pub(crate) line: usize,
    /// First word of the info string: `rust` for `rust,no_run`.
    pub(crate) language: String,
    pub(crate) text: String,
}

impl Page {
    /// Reads a page, given its path from the repository's root.
    pub(crate) fn read(path: &str) -> Self {
        let text = fs::read_to_string(root().join(path)).unwrap_or_else(|error| panic!("{path}: {error}"));
        Self::parse(path, &text)
    }

    /// Parses `text` as if it were the file at `path`.
    pub(crate) fn parse(path: &str, text: &str) -> Self {
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let line_starts: Vec<usize> = text.match_indices('\n').map(|(offset, _)| offset + 1).collect();
        let line_at = |offset: usize| 1 + line_starts.partition_point(|start| *start <= offset);
        let mut undefined_references = Vec::new();
        let on_broken_link = |link: BrokenLink<'_>| {
            // A single pair of brackets is usually just text.
            if link.link_type != LinkType::Shortcut {
                undefined_references.push((line_at(link.span.start), link.reference.to_string()));
            }
            None
        };
        let parser =
            Parser::new_with_broken_link_callback(&text, Options::ENABLE_TABLES, Some(on_broken_link));

        let mut page = Self { path: path.to_owned(), ..Self::default() };
        // The text since the start of the latest heading or code block.
        let mut content = String::new();
        let mut open_fence = None;
        for (event, range) in parser.into_offset_iter() {
            let line = line_at(range.start);
            match event {
                Event::Start(Tag::Heading { .. }) => content.clear(),
                Event::End(TagEnd::Heading(_)) => page.add_anchor(&content),
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                    content.clear();
                    open_fence = Some((line, info.split([',', ' ']).next().unwrap_or_default().to_owned()));
                }
                Event::End(TagEnd::CodeBlock) => {
                    if let Some((line, language)) = open_fence.take() {
                        page.blocks.push(Block { line, language, text: content.clone() });
                    }
                }
                Event::Start(Tag::Link { link_type: LinkType::Email, .. }) => {}
                Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                    page.links.push(Link { line, target: dest_url.to_string() });
                }
                Event::Html(html) | Event::InlineHtml(html) => {
                    page.links.extend(html_urls(&html).map(|url| Link { line, target: url.into() }));
                }
                Event::Code(code) => {
                    content += &code;
                    page.code_spans.push((line, code.to_string()));
                }
                Event::Text(text) => content += &text,
                _ => {}
            }
        }
        undefined_references.dedup();
        Self { undefined_references, ..page }
    }

    /// Returns a message about a line of this page, in the format of compiler errors.
    pub(crate) fn problem(&self, line: usize, message: &str) -> String {
        format!("{}:{line}: {message}", self.path)
    }

    /// Adds a heading's anchor: lower case, without punctuation, and numbered if it is taken.
    fn add_anchor(&mut self, heading: &str) {
        let is_kept = |c: &char| c.is_alphanumeric() || matches!(c, '-' | '_');
        let base: String = heading.to_lowercase().replace(' ', "-").chars().filter(is_kept).collect();
        let mut anchor = base.clone();
        let mut repeats = 0;
        while self.anchors.contains(&anchor) {
            repeats += 1;
            anchor = format!("{base}-{repeats}");
        }
        self.anchors.push(anchor);
    }
}

/// Returns the repository's root.
pub(crate) fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).expect("this crate is tests/docs")
}

/// Returns the paths of `docs/*.md`, sorted.
pub(crate) fn docs_paths() -> Vec<String> {
    pages_in("docs")
}

/// Returns the sorted paths of the Markdown files in `folder`, excluding subfolders.
pub(crate) fn pages_in(folder: &str) -> Vec<String> {
    let entries = fs::read_dir(root().join(folder)).unwrap();
    let paths = entries.map(|entry| format!("{folder}/{}", entry.unwrap().file_name().display()));
    let mut paths: Vec<String> = paths.filter(|path| path.ends_with(".md")).collect();
    assert!(!paths.is_empty(), "{folder} has no pages");
    paths.sort();
    paths
}

/// Runs a check on every page of the manual, and fails with all the problems that it returns.
pub(crate) fn check_manual(check: impl Fn(&Page) -> Vec<String>) {
    let top_level =
        ["README.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "CHANGELOG.md", "SECURITY.md"].map(String::from);
    let paths = top_level.into_iter().chain(docs_paths()).chain(SUBFOLDERS.into_iter().flat_map(pages_in));
    let problems: Vec<String> = paths.flat_map(|path| check(&Page::read(&path))).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Returns the values of the double-quoted URL attributes in a piece of HTML.
fn html_urls(html: &str) -> impl Iterator<Item = &str> {
    let values =
        [" href=\"", " src=\"", " srcset=\""].into_iter().flat_map(|start| html.split(start).skip(1));
    values.filter_map(|value| value.split(['"', ' ']).next())
}

#[test]
fn anchors_drop_punctuation_and_number_repeated_headings() {
    let page = Page::parse("a.md", "# What `quorum test` does, *really*?\n## R + W\n## Limits\n### Limits\n");
    assert_eq!(page.anchors, ["what-quorum-test-does-really", "r--w", "limits", "limits-1"]);
}

#[test]
fn a_byte_order_mark_and_crlf_change_nothing() {
    let text = "# Title\n\n[a](b.md) `c`\n\n```run\nstep\n```\n";
    let saved_on_windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    let parsed = |text| format!("{:?}", Page::parse("a.md", text));
    assert_eq!(parsed(&saved_on_windows), parsed(text));
}
