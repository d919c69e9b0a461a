// The entry point for Node.js, which loads the engine on import.

import { readFileSync } from "node:fs";
import { loadBytes } from "./loader.js";
import { setFileReader } from "./programs.js";

loadBytes(readFileSync(new URL("./quorum-playground/engine_bg.wasm", import.meta.url)));
setFileReader(readFileSync);

export * from "./index.js";
