import js from "@eslint/js";
import globals from "globals";

export default [
  { ignores: ["dist/", "target/"] },
  js.configs.recommended,
  { rules: { eqeqeq: "error", "no-shadow": "error", "no-var": "error", "prefer-const": "error" } },
  { files: ["static/**/*.js"], ignores: ["static/start-worker.js"], languageOptions: { globals: globals.browser } },
  { files: ["static/start-worker.js"], languageOptions: { globals: globals.worker } },
  { files: ["static/inline.js"], languageOptions: { sourceType: "script" } },
];
