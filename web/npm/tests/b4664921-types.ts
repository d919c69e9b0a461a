// Only type-checked: whatever compiled against the declarations that commit `b4664921` added still does. It is never edited.

import type * as now from "quorum-playground";
import type * as program from "quorum-playground/program";
import type * as released from "./b4664921-declarations.js";
import type * as earlier from "./released-declarations.js";

/** Compiles only if every `Value` is a `Wanted`. */
type Fits<Value extends Wanted, Wanted> = Value;

/** Each member as a plain function or value: TypeScript compares the parameters of methods too leniently. */
type Members<Type> = {
  [Name in keyof Type]: Type[Name] extends (...values: infer Values) => infer Result ? (...values: Values) => Result : Type[Name];
};

// A result may gain fields. A union in it keeps its members.
export type Results = [
  Fits<now.ExportProgress, released.ExportProgress>,
  Fits<now.ExportResult, released.ExportResult>,
  Fits<now.FindResult, released.FindResult>,
  Fits<now.FoundRun, released.FoundRun>,
  Fits<now.LikelihoodPoint, released.LikelihoodPoint>,
  Fits<now.ProtocolInfo, released.ProtocolInfo>,
  Fits<now.ShortenProgress, released.ShortenProgress>,
  Fits<now.ShortenResult, released.ShortenResult>,
  Fits<now.SituationInfo, released.SituationInfo>,
  Fits<now.TestResult, released.TestResult>,
  Fits<released.TestResult["verdict"], now.TestResult["verdict"]>,
];

// Options keep their names, stay optional, and may accept more.
export type Options = [
  [Fits<released.ExportOptions, now.ExportOptions>, Fits<keyof released.ExportOptions, keyof now.ExportOptions>],
  [Fits<released.FindOptions, now.FindOptions>, Fits<keyof released.FindOptions, keyof now.FindOptions>],
  [Fits<released.ShortenOptions, now.ShortenOptions>, Fits<keyof released.ShortenOptions, keyof now.ShortenOptions>],
  [Fits<released.TestOptions, now.TestOptions>, Fits<keyof released.TestOptions, keyof now.TestOptions>],
  Fits<released.ExportFormat, now.ExportFormat>,
  Fits<released.ExportPicture, now.ExportPicture>,
  Fits<released.ExportSteps, now.ExportSteps>,
  Fits<released.Fault, now.Fault>,
];

export type Functions = [
  Fits<Members<now.Run>, released.NewMethods>,
  Fits<Members<now.Run>, Omit<Members<earlier.Run>, "compare">>,
  Fits<typeof now.initPrograms, typeof released.initPrograms>,
  Fits<typeof now.loadProgram, typeof released.loadProgram>,
];

// What a program is given may gain members.
export type GivenToPrograms = [
  // Without `Readonly`, TypeScript would compare only the arguments of `Members`.
  Fits<Members<program.Actions>, Readonly<Members<released.Actions>>>,
  Fits<program.Call, released.Call>,
  Fits<program.FigureRun<number>, released.FigureRun<number>>,
  Fits<program.MeasureRun, released.MeasureRun>,
  Fits<program.Message, released.Message>,
  Fits<program.Node<number>, released.Node<number>>,
  Fits<program.Run, released.Run>,
  Fits<program.Snapshot<number>, released.Snapshot<number>>,
];

// What it declares or returns keeps its keys, and may accept more.
export type GivenByPrograms = [
  [Fits<released.Assumption, program.Assumption>, Fits<keyof released.Assumption, keyof program.Assumption>],
  [Fits<released.Body, program.Body>, Fits<keyof released.Body, keyof program.Body>],
  [Fits<released.Cell, program.Cell>, Fits<keyof released.Cell, keyof program.Cell>],
  [Fits<released.Figure, program.Figure>, Fits<keyof released.Figure, keyof program.Figure>],
  [Fits<released.Measure, program.Measure>, Fits<keyof released.Measure, keyof program.Measure>],
  [Fits<released.Parameter, program.Parameter>, Fits<keyof released.Parameter, keyof program.Parameter>],
  [Fits<released.Program, program.Program>, Fits<keyof released.Program, keyof program.Program>],
];
