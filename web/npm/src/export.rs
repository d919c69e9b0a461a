//! `Run.export`.

use crate::arguments::{self, Callback, Whole};
use crate::data::to_js;
use crate::error::{Error, Result};
use crate::protocols::catalogue;
use crate::run::Run;
use crate::task::drive;
use js_sys::{Array, Uint8Array};
use playground_core::script::STEPS_MAX;
use playground_export::{
    Export, Exported, Format, Options, Request, Steps, Subject, WIDTH, WIDTH_MAX, WIDTH_MIN,
};
use playground_service::Task;
use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The format of `Run.export`.
#[derive(Deserialize, Tsify)]
#[serde(rename_all = "kebab-case")]
enum ExportFormat {
    Svg,
    Png,
    Pdf,
    Mermaid,
    Shiviz,
}

/// What `Run.export` draws. A system without a figure of its own has the topology as its figure.
#[derive(Deserialize, Tsify)]
#[serde(rename_all = "kebab-case")]
enum ExportPicture {
    Figure,
    Topology,
    SpaceTime,
    Latency,
}

/// Every step of a range, or its first, its last, and those at which the page's “Next event” stops.
#[derive(Deserialize, Tsify)]
#[serde(rename_all = "kebab-case")]
enum ExportSteps {
    All,
    Key,
}

/// The options of `Run.export`.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ExportOptions {
    /// The default is `figure`. Mermaid and ShiViz have only `space-time`.
    #[tsify(optional)]
    picture: Option<ExportPicture>,
    /// Draws a picture for each of these steps, all of one size: a file each, or a page of the PDF.
    #[tsify(optional)]
    steps: Option<ExportSteps>,
    /// The first step of a space-time diagram, or of `steps`. The default is 1.
    #[tsify(optional, type = "number")]
    from: Option<Whole<0, STEPS_MAX>>,
    /// The last of those steps. The default is the run's `length`.
    #[tsify(optional, type = "number")]
    to: Option<Whole<0, STEPS_MAX>>,
    /// Whether to use only black, white and greys, for print.
    #[tsify(optional)]
    grey: Option<bool>,
    /// The width of the layout in CSS pixels, from 400 to 2000. The default is 880.
    #[tsify(optional, type = "number")]
    width: Option<Whole<{ WIDTH_MIN as u64 }, { WIDTH_MAX as u64 }>>,
    /// The heading, or an empty string for none. The default is the name of the system.
    #[tsify(optional)]
    title: Option<String>,
    /// Called between pictures. Return `false` to cancel.
    #[tsify(optional, type = "(progress: ExportProgress) => boolean | void")]
    on_progress: Option<Callback>,
}

/// How far `Run.export` has come.
#[derive(Serialize, Tsify)]
struct ExportProgress {
    /// The pictures that are written.
    done: usize,
    /// All pictures.
    total: usize,
}

/// The result of `Run.export`.
#[derive(Default, Serialize, Tsify)]
pub struct ExportResult {
    /// The content of each file; none after cancelling. Text is in UTF-8.
    #[serde(serialize_with = "serde_wasm_bindgen::preserve::serialize")]
    #[tsify(type = "Uint8Array[]")]
    files: Array,
    /// The step of each picture.
    steps: Vec<u64>,
    /// What to know before using the files, such as a character that the font lacks.
    warnings: Vec<String>,
}

#[wasm_bindgen]
impl Run {
    /// Draws the current step, or a range of steps, as `quorum export` does. The run stays where it is.
    pub fn export(
        &self,
        #[wasm_bindgen(unchecked_param_type = "ExportFormat")] format: &JsValue,
        options: Option<Ts<ExportOptions>>,
    ) -> Result<Ts<ExportResult>> {
        let (format, given) = (arguments::choice("format", format)?, arguments::options(options)?);
        let options = given.resolve(format, self.session.borrow().present())?;
        let mut task = Export::start(catalogue(), Request { run: self.session.borrow().recipe(), options })?;
        let is_cancelled = drive(&mut task, given.on_progress.as_ref(), |own| ExportProgress {
            done: own.done,
            total: own.total,
        })?;
        if is_cancelled {
            return to_js(&ExportResult::default());
        }
        let Exported { files, steps, warning, .. } = task.report()?;
        let files = files.iter().map(|file| Uint8Array::from(&file[..])).collect();
        to_js(&ExportResult { files, steps, warnings: Vec::from_iter(warning) })
    }
}

impl ExportOptions {
    fn resolve(&self, format: ExportFormat, current_step: u64) -> Result<Options> {
        let format = match format {
            ExportFormat::Svg => Format::Svg,
            ExportFormat::Png => Format::Png,
            ExportFormat::Pdf => Format::Pdf,
            ExportFormat::Mermaid => Format::Mermaid,
            ExportFormat::Shiviz => Format::Shiviz,
        };
        let subject = match (&self.picture, format.is_picture()) {
            (Some(ExportPicture::Figure), _) | (None, true) => Subject::Figure,
            (Some(ExportPicture::Topology), _) => Subject::Topology,
            (Some(ExportPicture::Latency), _) => Subject::Latency,
            (Some(ExportPicture::SpaceTime), _) | (None, false) => Subject::SpaceTime,
        };
        let options = Options {
            first: self.from.map(|step| step.0),
            last: self.to.map(|step| step.0),
            series: self.steps.as_ref().map(|steps| match steps {
                ExportSteps::All => Steps::All,
                ExportSteps::Key => Steps::Key,
            }),
            is_grey: self.grey.unwrap_or(false),
            width: self.width.map_or(WIDTH, |width| width.0 as u32),
            title: self.title.clone(),
            ..Options::new(subject, format)
        };
        match (options.has_range(), self.from.or(self.to)) {
            (true, _) => Ok(options),
            (false, None) => Ok(Options { last: Some(current_step), ..options }),
            (false, Some(_)) => {
                Err(Error::new("this picture shows the current step: for a range, add the option steps"))
            }
        }
    }
}
