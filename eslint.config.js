import js from "@eslint/js";
import globals from "globals";

export default [
  { ignores: ["dist/", "target/"] },
  js.configs.recommended,
  { rules: { eqeqeq: "error", "no-shadow": "error", "no-var": "error", "prefer-const": "error" } },
  { files: ["static/**/*.js"], ignores: ["static/start-worker.js"], languageOptions: { globals: globals.browser } },
  { files: ["static/start-worker.js"], languageOptions: { globals: globals.worker } },
  { files: ["static/inline.js", "core/program/runtime/*.js"], languageOptions: { sourceType: "script" } },
  { files: ["static/element/**/*.js"], ignores: ["static/element/fetch-once.js"], languageOptions: { sourceType: "script" } },
  { files: ["web/npm/package/**/*.js", "web/npm/tests/{page,worker}.js"], languageOptions: { globals: globals.browser } },
  { files: ["web/npm/tests/{*.test,serve}.js"], languageOptions: { globals: globals.nodeBuiltin } },
  // These programs are never edited, because their results were recorded from a release.
  { files: ["cli/tests/process/released/inputs/{calls,pictures}.js"], languageOptions: { globals: { console: "readonly" } }, rules: { "no-shadow": ["error", { allow: ["run"] }] } },
];
