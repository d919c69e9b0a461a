import js from "@eslint/js";
import globals from "globals";

/** Forbids `[a, b] = [x, y]`, but not the swap `[a, b] = [b, a]`. A selector cannot compare the two sides. */
const noPackedAssignment = {
  create: (context) => ({
    "AssignmentExpression[left.type=ArrayPattern][right.type=ArrayExpression]"(node) {
      const texts = (list) => list.elements.map((element) => element && context.sourceCode.getText(element));
      const isSwap = node.left.elements.length === 2 && texts(node.left).join() === texts(node.right).reverse().join();
      if (!isSwap) context.report({ node, message: "Write one assignment on each line." });
    },
  }),
};

/** Students read these programs to learn an algorithm, so each statement declares or assigns one thing. */
const teachingSources = {
  files: ["core/program/{systems,templates}/**/*.js"],
  plugins: { local: { rules: { "no-packed-assignment": noPackedAssignment } } },
  rules: {
    "local/no-packed-assignment": "error",
    "one-var": ["error", "never"],
    "no-restricted-syntax": [
      "error",
      {
        selector: "VariableDeclarator[id.type=ArrayPattern][init.type=ArrayExpression]",
        message: "Write one declaration on each line.",
      },
      {
        selector: ":matches(AssignmentExpression, UpdateExpression):not(ExpressionStatement > *, ForStatement > .init, ForStatement > .update)",
        message: "Make this assignment a statement of its own.",
      },
    ],
  },
};

export default [
  { ignores: ["dist/", "target/"] },
  js.configs.recommended,
  { rules: { eqeqeq: "error", "no-shadow": "error", "no-var": "error", "prefer-const": "error" } },
  { files: ["static/**/*.js"], ignores: ["static/start-worker.js"], languageOptions: { globals: globals.browser } },
  { files: ["static/start-worker.js"], languageOptions: { globals: globals.worker } },
  { files: ["static/inline.js", "core/program/runtime/*.js"], languageOptions: { sourceType: "script" } },
  { files: ["static/element/**/*.js"], ignores: ["static/element/fetch-once.js"], languageOptions: { sourceType: "script" } },
  { files: ["web/npm/package/**/*.js", "web/npm/tests/{page,worker}.js"], languageOptions: { globals: globals.browser } },
  { files: ["web/npm/tests/{*.test,serve}.js", "tests/{download,search}/*.js"], languageOptions: { globals: globals.nodeBuiltin } },
  teachingSources,
  // These programs are never edited, because they stand for programs that users have stored.
  { files: ["cli/tests/process/stored/inputs/{calls,pictures}.js"], languageOptions: { globals: { console: "readonly" } }, rules: { "no-shadow": ["error", { allow: ["run"] }] } },
];
