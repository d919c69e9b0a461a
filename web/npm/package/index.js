// The entry point for pages, workers and bundlers. `index.d.ts` documents it.

import { whenLoaded } from "./loader.js";
import * as engine from "./quorum-playground/engine.js";

export { EngineError } from "./error.js";
export { init } from "./loader.js";
export { initPrograms, loadProgram } from "./programs.js";
export { Run } from "./quorum-playground/engine.js";

export const ask = whenLoaded(engine.ask);
export const catalogue = whenLoaded(engine.catalogue);
export const checkHistory = whenLoaded(engine.checkHistory);
export const open = whenLoaded(engine.open);
export const questions = whenLoaded(engine.questions);
export const start = whenLoaded(engine.start);
