//! Composes what a file shows of a step: a heading, the drawings, and under a rule the step's sentence.

use crate::pair::{self, SecondSide};
use crate::trace::{Event, Trace};
use crate::{Error, Format, Options, Size, Steps, Subject, words};
use playground_course::stops;
use playground_engine::session::Session;
use playground_engine::view::figure::{Figure, FigureBody};
use playground_engine::view::{Frame, Lens, Panel};
use playground_scene::figures::{self, Canvas};
use playground_scene::geometry::Point;
use playground_scene::space_time::{self, Annotations, Note};
use playground_scene::stage::pair::Side;
use playground_scene::stage::{self, compact};
use playground_scene::topology::{self, Placement};
use playground_scene::{Anchor, Color, Font, Picture, Shape, Story, flow};
use std::ops::RangeInclusive;

/// The margin on each side, in pixels.
const MARGIN: f64 = 20.0;
/// The gap between two rows, in pixels.
const GAP: f64 = 12.0;
/// The least height that the drawings are given, in pixels. Wider ones get half their width.
const HEIGHT_MIN: f64 = 400.0;
/// The height of each topology of a pair, in pixels.
const PAIR_HEIGHT: f64 = 320.0;
/// Extra height for a figure that has rows of logs (a `LogStrip`) below it, in pixels.
const STRIP_HEIGHT: f64 = 130.0;
/// Maximum number of nodes that a text alternative describes.
const DESCRIBED_NODES_MAX: usize = 12;

const HEADING_FONT: Font = Font::new(20.0).bold();
const SENTENCE_FONT: Font = Font::new(15.0);
const REMARK_FONT: Font = Font::new(13.0);

/// Lays out the sheets of one export.
pub(crate) struct Sheets {
    pub options: Options,
    pub title: String,
    session: Session,
    /// The second side, if the run is a pair and the subject shows both sides.
    second: Option<SecondSide>,
    /// What the space-time diagram shows; `None` for another subject.
    diagram: Option<(Trace, Annotations)>,
}

/// The parts of one step's picture.
pub(crate) struct Sheet {
    /// The heading and the drawings, from the top.
    rows: Vec<Picture>,
    footer: Picture,
    /// The sentences that a viewer needs time to read.
    pub words: String,
    /// The text alternative, which only HTML needs.
    pub description: String,
}

impl Sheets {
    pub(crate) fn new(
        mut session: Session,
        second: Option<SecondSide>,
        options: Options,
        title: String,
        steps: RangeInclusive<u64>,
    ) -> Result<Self, Error> {
        if options.subject == Subject::Latency {
            session.seek(*steps.end());
            let why = "there is no chart of latencies: it needs answered requests, from at most nine clients";
            session.latency_chart().ok_or_else(|| Error::new(why))?;
        }
        let trace =
            (options.subject == Subject::SpaceTime).then(|| Trace::read(&mut session, steps)).transpose()?;
        let annotations = trace.as_ref().map(|trace| {
            session.seek(trace.excerpt.last_step());
            let mut frame = session.frame(&Lens::BARE);
            session.illustrate(&mut frame);
            let story = Story::of(&frame);
            Annotations {
                story,
                marks: session.marks().to_vec(),
                ..annotations(trace, options.pictured_steps().is_none())
            }
        });
        let second = second.filter(|_| !matches!(options.subject, Subject::SpaceTime | Subject::Latency));
        Ok(Self { options, title, session, second, diagram: trace.zip(annotations) })
    }

    pub(crate) fn at(&mut self, step: u64) -> Sheet {
        self.session.seek(step);
        if let Some(sides) = self.second.as_mut().map(|second| second.sides(&mut self.session)) {
            return self.of_pair(&sides);
        }
        let mut frame = self.session.frame(&Lens { panels: false, ..Lens::default() });
        let own = if self.options.subject == Subject::Figure { self.session.figures() } else { vec![] };
        let has_topology = self.diagram.is_none() && own.is_empty();
        let is_described = self.options.format == Format::Html;
        let all_figures =
            if has_topology || is_described { self.session.illustrate(&mut frame) } else { vec![] };
        let (meta, width) = (self.session.meta(), self.width());
        let canvas = Canvas { width, height: HEIGHT_MIN.max(width / 2.0), meta, frame: &frame };
        let mut words = self.options.caption.clone().unwrap_or_else(|| self.sentence(&frame));
        let footer = self.footer(&frame, &words);

        let mut rows = vec![self.paragraph(&self.title, HEADING_FONT, Color::Ink)];
        if let Some((Trace { excerpt, lanes, .. }, annotations)) = &self.diagram {
            rows.push(space_time::still(
                &space_time::Still { meta, excerpt, lanes, width, annotations },
                step,
            ));
        } else if self.options.subject == Subject::Embed {
            let marked = topology::concerned_nodes(&self.session.findings(), &frame);
            rows.push(compact::still(&all_figures, &marked, &canvas));
        } else if self.options.subject == Subject::Latency {
            let chart = self.session.latency_chart();
            rows.extend(chart.map(|chart| figures::plot::draw(&chart.plot(), width, canvas.height)));
        } else if own.is_empty() {
            let charts = if all_figures.is_empty() { self.charts() } else { vec![] };
            rows.push(self.topology(&canvas));
            rows.extend(charts);
        }
        for figure in &own {
            let height = canvas.height + if figure.strip.is_some() { STRIP_HEIGHT } else { 0.0 };
            // With only a share of the height, a time axis would drop the legend of its colours.
            let has_keys = matches!(&figure.body, FigureBody::Intervals(axis) if !axis.keys.is_empty());
            let count = if has_keys { 1 } else { own.len() };
            rows.push(figures::with_captions(figure, &Canvas { height, ..canvas }.for_figure(figure, count)));
            words.extend([" ", &figure.conclusion]);
        }
        let description =
            if is_described { self.describe(&frame, &all_figures, &words) } else { String::new() };
        Sheet { rows, footer, words, description }
    }

    fn of_pair(&self, sides: &[Side; 2]) -> Sheet {
        let picture =
            stage::pair::still(sides, self.width(), PAIR_HEIGHT, self.options.subject == Subject::Figure);
        let time =
            || format!("Both sides at {}, with the same seed and the same commands.", self.session.now());
        let footer =
            self.paragraph(&self.options.caption.clone().unwrap_or_else(time), REMARK_FONT, Color::Ink3);
        let words = pair::words(sides);
        let description = format!("{}. {words}", self.title);
        Sheet {
            rows: vec![self.paragraph(&self.title, HEADING_FONT, Color::Ink), picture],
            footer,
            words,
            description,
        }
    }

    /// Returns the title, the nodes, the main figure's captions and the sentence as one text.
    fn describe(&self, frame: &Frame, figures: &[Figure], sentence: &str) -> String {
        let meta = self.session.meta();
        let nodes = frame.nodes.iter().take(DESCRIBED_NODES_MAX);
        let mut parts = vec![self.title.clone(), topology::describe(meta, frame)];
        parts.extend(nodes.map(|node| topology::describe_node(meta, node, &frame.annotations)));
        let figure = figures.get(compact::main_figure(figures));
        parts.extend(figure.into_iter().flat_map(|figure| [figure.title.clone(), figure.conclusion.clone()]));
        parts.push(sentence.into());
        let sentences = parts.iter().filter(|part| !part.is_empty()).map(|part| part.trim_end_matches('.'));
        Vec::from_iter(sentences).join(". ") + "."
    }

    /// Returns the line charts that the page shows beside the topology, such as the spread of gossip.
    fn charts(&mut self) -> Vec<Picture> {
        let overview = self.session.frame(&Lens::default()).overview;
        let charts = overview.iter().filter_map(|panel| {
            let Panel::Series(series) = panel else { return None };
            let title = self.paragraph(series.title, SENTENCE_FONT.bold(), Color::Ink);
            Some(flow::column([title, figures::plot::draw_series(series, self.width())], 4.0, Anchor::Start))
        });
        charts.collect()
    }

    fn topology(&self, &Canvas { width, height, meta, frame }: &Canvas<'_>) -> Picture {
        let marked = &topology::concerned_nodes(&self.session.findings(), frame);
        let placement = if self.options.is_in_line { Placement::Line } else { Placement::Ring };
        let now_us = frame.now.us() as f64;
        topology::still(meta, frame, &topology::Still { width, height, placement, now_us, marked })
    }

    /// Returns what happens in the current step; nothing for a diagram of a whole range.
    fn sentence(&mut self, frame: &Frame) -> String {
        if self.options.subject == Subject::Latency {
            return "The latency of each client’s latest request. Handlers and disks take no time.".into();
        }
        let series = self.options.pictured_steps();
        let Some(mut step) = frame.last.clone().filter(|_| self.diagram.is_none() || series.is_some()) else {
            return String::new();
        };
        if series == Some(Steps::Key) {
            stops::append_other_nodes(&mut step, &stops::others(&mut self.session));
        }
        stops::sentence(&step).plain() + "."
    }

    /// Names the faulty variants and the findings too, since a file has no page around it that would.
    fn footer(&self, frame: &Frame, sentence: &str) -> Picture {
        let mut lines = vec![];
        if let Some((trace, _)) = &self.diagram {
            lines.push(self.paragraph(&trace.remarks.join(" "), REMARK_FONT, Color::Ink3));
        } else {
            let remarks = [format!("After step {}, at {}.", frame.step, frame.now)]
                .into_iter()
                .chain(words::twins(frame));
            lines.push(self.paragraph(&Vec::from_iter(remarks).join(" "), REMARK_FONT, Color::Ink3));
            let findings = self.session.findings();
            let meta = self.session.meta();
            let mut failures =
                findings.properties.iter().filter_map(|own| words::violation(meta, own)).peekable();
            let anomaly = words::anomaly(&findings, frame.step).filter(|_| failures.peek().is_none());
            lines.extend(anomaly.map(|text| self.paragraph(&text, REMARK_FONT, Color::Danger)));
            let note = words::note(&findings, frame);
            lines.extend(note.map(|text| self.paragraph(&text, REMARK_FONT, Color::Ink2)));
            lines.extend(failures.map(|(_, text)| self.paragraph(&(text + "."), REMARK_FONT, Color::Danger)));
        }
        let rule =
            Shape::line(Point::new(0.0, 0.5), Point::new(self.width(), 0.5)).stroke(Color::Hairline, 1.0);
        let top =
            [Picture::new(self.width(), 7.0, [rule]), self.paragraph(sentence, SENTENCE_FONT, Color::Ink)];
        flow::column(top.into_iter().chain(lines), 4.0, Anchor::Start)
    }

    fn paragraph(&self, text: &str, font: Font, color: Color) -> Picture {
        flow::paragraph(text, font, color, self.width(), Anchor::Start)
    }

    fn width(&self) -> f64 {
        f64::from(self.options.width) - 2.0 * MARGIN
    }
}

/// The room that each row has in every sheet of a series, so that none moves from one picture to the next.
#[derive(Default)]
pub(crate) struct Rows {
    width: f64,
    /// The height of each row with the gap under it.
    heights: Vec<f64>,
    footer_height: f64,
}

impl Rows {
    pub(crate) fn make_room_for(&mut self, Sheet { rows, footer, .. }: &Sheet) {
        self.heights.resize(self.heights.len().max(rows.len()), 0.0);
        for (height, row) in self.heights.iter_mut().zip(rows).filter(|(_, row)| row.height > 0.0) {
            *height = height.max(row.height.round() + GAP);
        }
        self.width = rows.iter().chain([footer]).map(|row| row.width).fold(self.width, f64::max);
        self.footer_height = self.footer_height.max(footer.height);
    }

    pub(crate) fn size(&self) -> Size {
        Size::around(self.width + 2.0 * MARGIN, self.top(self.heights.len()) + self.footer_height + MARGIN)
    }

    pub(crate) fn arrange(&self, Sheet { rows, footer, .. }: Sheet) -> Picture {
        let Size { width, height } = self.size();
        let rows = rows.into_iter().enumerate().chain([(self.heights.len(), footer)]);
        Picture::new(
            width.into(),
            height.into(),
            rows.map(|(index, row)| row.at(Point::new(MARGIN, self.top(index)))),
        )
    }

    fn top(&self, row: usize) -> f64 {
        MARGIN + self.heights[..row].iter().sum::<f64>()
    }
}

/// Returns what the space-time diagram says beside its arrows. A series, which must fit a slide, lists no delivered messages.
fn annotations(trace: &Trace, lists_deliveries: bool) -> Annotations {
    let note = |step: u64, text: &String| Note { step, text: text.clone(), is_key: false, is_harmful: false };
    let mut all = Annotations {
        notes: trace.initial_cuts.iter().map(|cut| note(trace.since, cut)).collect(),
        partitions: Vec::from_iter(trace.initial_cuts.first().map(|_| (trace.since, None))),
        forged: trace.forged.clone(),
        stamp_key: trace.stamp_key.clone().unwrap_or_default(),
        ..Annotations::default()
    };
    for step in &trace.steps {
        if matches!(step.event, Event::Operation | Event::Partition | Event::Fault) {
            all.notes.push(note(step.number, &step.title));
        }
        if let Some(message) = step.message.map(|index| &trace.messages[index]) {
            let text =
                format!("{} → {}: {}", trace.name(message.from), trace.name(message.to), message.describe());
            match (step.event, message.loss) {
                (Event::Loss, Some(how)) => {
                    all.notes.push(note(step.number, &format!("{text}, {}", words::loss(how))))
                }
                (Event::Receipt, _) if lists_deliveries && !message.details.is_empty() => {
                    all.notes.push(note(step.number, &text))
                }
                _ => {}
            }
        }
        all.notes
            .extend(step.outcome.iter().map(|text| Note { is_key: step.is_key, ..note(step.number, text) }));
        all.notes
            .extend(step.violations.iter().map(|text| Note { is_harmful: true, ..note(step.number, text) }));
        match (all.partitions.last_mut().filter(|(_, until)| until.is_none()), step.is_partitioned) {
            (Some((_, until)), false) => *until = Some(step.number),
            (None, true) => all.partitions.push((step.number, None)),
            _ => {}
        }
        if let Some(stamp) = &step.stamp {
            let readings = [&stamp.vector].into_iter().chain(&stamp.others).cloned().collect();
            all.stamps.insert(step.number, (stamp.lamport.clone(), readings));
        }
    }
    all
}
