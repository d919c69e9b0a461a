// Inserts calls of `$runtime` into a program's text, without moving any line. The limits need them, and so does `module.js`.
//
// This only finds tokens, and keeps an insertion if QuickJS compiles it. A parser would have to run inside QuickJS, at every load. There,
// Acorn 8 needs 1.0 to 1.6 times as long to parse a program as the whole load takes now, and it is seven times the size of this scanner.

/* exported LETTER, Source */
/* global FUNCTION_PROTOTYPE, WORK_MAX, evaluateScript, failAt, hooks, lineOfError */

/** How much of the text around a token is looked at. */
const CONTEXT_CHARS = 60;
/** The work that is counted for a compilation that tells what a token means. */
const TRIAL_WORK = 20_000;

const COMMENT = /^#!.*|\/\/.*|\/\*[^]*?\*\//;
const STRING = /"(?:[^"\\\n]|\\[^])*"|'(?:[^'\\\n]|\\[^])*'/;
const REGEXP = /\/(?:[^/\\[\n]|\\.|\[(?:[^\]\\\n]|\\.)*\])+\//;
/** Matches a letter of a name. Outside ASCII, anything but white space and punctuation counts as a letter. */
const LETTER = /[\w$\xaa\xb5\xba\xc0-\u167f\u1681-\u1fff\u2070-\u2fff\u3001-\ufefe\uff00-\uffff]/.source;
const KEYWORD = new RegExp(`\\b(?<!\\.|${LETTER})(?:async|const|do|export(?: +default)?|for|if|import|in|let|throw|try|while)(?!${LETTER})`);
const BIGINT = new RegExp(`\\b\\d(?<!${LETTER}.)\\w*n\\b`);
/** What a word processor or a chat puts in the place of quotes, minus signs and dots, and the invisible signs that it adds. */
const TYPOGRAPHY = /[“”„‘’«»–—−…\u200b\u2060]/;
const PUNCTUATION = /[`{}()[\];#\n]|\.\.\.|=>|=(?<![=!<>].)(?!=)/;
/** The tokens that matter here, and those in which their text means nothing. Line ends keep each search short of a poll. */
const TOKEN = new RegExp([COMMENT, PUNCTUATION, STRING, REGEXP, KEYWORD, BIGINT, TYPOGRAPHY].map((own) => own.source).join("|"), "g");
const SPACE = new RegExp(`(?:\\s+|${COMMENT.source})*`, "y");
const TEMPLATE_TEXT = /(?:\\[^]|[^\\])*?(`|\$\{|\\?$)/y;
/** Matches a text that ends with a value, and not with a keyword. */
const VALUE_END = /[\w$\]](?<!\b(?:break\b.*|case|continue\b.*|default|delete|do|else|in|instanceof|new|of|return|throw|typeof|void|yield))\s*$/;
/** Matches the usual declarations, annotations and casts of TypeScript, in a line that is no valid JavaScript. */
const TYPESCRIPT = new RegExp(
  [
    /^\s*(export +)?(interface|enum|type|declare|private|public|readonly) +\w/,
    /\b(const|let|var) +\w+\s*:/,
    /\(\s*([\w$]+\s*,\s*)*([\w$]+|\{[^{}]*\})\??\s*:\s*([A-Z{]|string\b|number\b|boolean\b|any\b|unknown\b)/,
    /\)\s*:\s*[\w<>[\]]+\s*(\{|=>)/,
    /[\w)\]}] (as|satisfies) +([A-Z]|const\b|string\b|number\b|any\b)/,
    /\b(Set|Map|Array)<\w/,
  ].map((own) => own.source).join("|"),
);
const TYPESCRIPT_ADVICE = "this is TypeScript, and a program is JavaScript: remove the types, or move them into JSDoc comments";
/** Matches what follows the dots of the usual rest parameters and patterns. */
const REST = /^[\w$]+\s*((\}\s*)?\) *\{|[\]}\s]*\)\s*=>|\]\s*=(?!=)|[\]}] of\b)/;

/** Counts an error, and notes that of a limit, before a program's `catch` or `finally`. It calls nothing, since the stack may be full. */
const CATCH = `catch ($error) {
  $runtime.work += 1000;
  if ($error === null || $error?.message in $runtime.limits) $runtime.exceeded ??= $error;
  throw $error;
}`.replaceAll("\n", "");

/**
 * @typedef {object} Token
 * @property {string} text It is "loop" for the parenthesis before the body of a `for` without braces.
 * @property {number} start
 * @property {number} end
 * @property {number} close The end of what the token encloses. Without brackets it may be later.
 * @property {Token} [parent] The token that encloses it.
 * @property {string} [keyword] For the parenthesis after `for`, `if` or `while`, that word.
 * @property {string} [head] For a loop, the text in its parentheses.
 *
 * @typedef {[position: number, text: string][]} Edit Insertions that are valid only together.
 */

/**
 * Counts a compilation for the token at a position. Fails before the limit on work would, whose message blames a loop.
 *
 * @param {string} source
 * @param {number} position
 */
function countTrial(source, position) {
  if ((hooks.work += TRIAL_WORK) < 0.75 * WORK_MAX) return;
  const line = source.slice(0, position).split("\n").length;
  failAt(line, "the program has too many rest patterns, divisions or other ambiguous tokens to load: move those that repeat into a function");
}

/**
 * Returns whether the slash at a position is a division. A line end may follow that, but cannot be in a regular expression.
 *
 * @param {string} source
 * @param {number} position
 * @param {string} before The code just before it.
 * @param {Token} [closed] The last bracket that was closed.
 */
function isDivision(source, position, before, closed) {
  if (VALUE_END.exec(before) || (/\)\s*$/.exec(before) && !closed?.keyword)) return true;
  if (/[(,=:[!&|?;{>]\s*$/.exec(before)) return false;
  countTrial(source, position);
  const end = position + (source[position + 1] === "=" ? 2 : 1);
  const broken = `${source.slice(0, end)}\n${source.slice(end)}`;
  // A regular expression that searched the whole source would count as many branches.
  const [first, ...exported] = broken.replace(/#!/y, "//").split("export ");
  const withoutExport = (/** @type {string} */ part) =>
    / *(const|let|var|function|class)\b/y.exec(part) ? part : "void " + part.replace(/ *default\b/y, "");
  const script = first + exported.map(withoutExport).join("");
  try {
    evaluateScript(`"use strict";() => {${script}\n}`);
    return true;
  } catch {
    return false;
  }
}

/**
 * Returns whether a pattern matches the next code after a position.
 *
 * @param {string} source
 * @param {number} position
 * @param {RegExp} pattern
 */
function isFollowedBy(source, position, pattern) {
  SPACE.lastIndex = position;
  SPACE.exec(source);
  return pattern.exec(source.slice(SPACE.lastIndex, SPACE.lastIndex + CONTEXT_CHARS)) !== null;
}

/**
 * Names the cause if the code at a position was damaged by copying it from a document.
 *
 * @param {string} source
 * @param {number} position The position of a backtick or a typographic sign.
 */
function refusePasted(source, position) {
  const sign = source[position] ?? "";
  if (sign === "`" && (source[position + 1] !== sign || source[position + 2] !== sign)) return;
  const line = source.slice(0, position).split("\n").length;
  if (sign === "`") failAt(line, "``` is a Markdown fence: keep only the code between the fences");
  const code = "U+" + sign.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0");
  if ("\u200b\u2060".includes(sign)) failAt(line, `there is an invisible character (${code}): type the line again`);
  const plain = sign === "…" ? "three dots" : "–—−".includes(sign) ? "a plain minus sign" : `a straight quote (${"‘’".includes(sign) ? "'" : '"'})`;
  failAt(line, `${sign} (${code}) is a typographic sign, as a word processor writes it: use ${plain}`);
}

/**
 * Returns a source's tokens, its text with spaces in the place of comments, and the end of each literal by its start. The parts of a
 * template between its expressions count as literals.
 *
 * @param {string} source
 */
function tokenize(source) {
  let code = "";
  /** @type {[Token[], Token[]]} */
  const [tokens, open] = [[], []];
  /** @type {Token | undefined} */
  let closed;
  let previous = "";
  /** @type {Record<number, number>} */
  const literals = {};
  const closeLast = (/** @type {number} */ close) => Object.assign((closed = open.pop()) ?? { text: "" }, { close }).text;
  TOKEN.lastIndex = 0;
  for (let match; (match = TOKEN.exec(source)); ) {
    const text = match[0];
    if (text === "\n") continue;
    if (/^(#!|\/[/*])/.exec(text)) {
      code += source.slice(code.length, match.index) + text.replace(/.+/g, (line) => " ".repeat(line.length));
      continue;
    }
    if (text[0] === "`" || text > "~") refusePasted(source, match.index);
    if (text[0] === "/") {
      const before = source.slice(Math.max(code.length, match.index - CONTEXT_CHARS), match.index);
      if (isDivision(source, match.index, before, closed)) TOKEN.lastIndex = match.index + 1;
    }
    /** @type {Token} */
    const token = { text, start: match.index, end: TOKEN.lastIndex, close: source.length };
    if (/^([})\];]|const|let|export)/.exec(text)) {
      // An arrow or a loop without braces ends with its statement.
      while (/=>|loop/.exec(open[open.length - 1]?.text ?? "")) {
        if (text === ";" && isFollowedBy(source, token.end, /^(else|while)\b/)) break;
        closeLast(token.start);
      }
    }
    if (/^["'/]/.exec(text) && token.end > token.start + 1) literals[token.start] = token.end;
    token.parent = open[open.length - 1];
    if (text === "(" && /^(for|if|while)$/.exec(previous)) token.keyword = previous;
    previous = text;
    if (/^[{#.=a-z\d]/.exec(text) || (text === ";" && token.parent?.text === "(")) tokens.push(token);
    if (/^([{([]|=>)/.exec(text)) open.push(token);
    if (text === "`" || (/^[})\]]/.exec(text) && closeLast(token.start) === "${")) {
      TEMPLATE_TEXT.lastIndex = token.end;
      const delimiter = { ...token, text: TEMPLATE_TEXT.exec(source)?.[1] ?? "", end: TEMPLATE_TEXT.lastIndex };
      if (delimiter.text === "${") for (const list of [tokens, open]) list.push(delimiter);
      TOKEN.lastIndex = literals[token.start] = delimiter.end;
    }
    if (text === ")" && closed?.keyword === "for" && !isFollowedBy(source, token.end, /^\{/)) {
      Object.assign(token, { text: "loop", head: source.slice(closed.end, token.start), parent: closed.parent });
      for (const list of [tokens, open]) list.push(token);
    }
  }
  return { tokens, literals, code: code + source.slice(code.length) };
}

/** A module's text, as the body of a function that returns the default export. */
class Source {
  /** @param {string} source */
  constructor(source) {
    const { tokens, literals, code } = tokenize(source);
    this.text = code;
    this.tokens = tokens;
    this.literals = literals;
    for (const { text, start, end } of this.tokens.filter((own) => /^(#|\d|import|export)/.exec(own.text))) {
      const after = this.after(end);
      const refuse = (/** @type {string} */ message) => failAt(this.lineAt(start), message);
      const replace = (/** @type {string} */ other) => (this.text = this.text.slice(0, start) + other.padEnd(text.length) + code.slice(end));
      if (text === "#" && /^[\w$]/.test(after)) refuse("a program has no private fields, which could hide state: leave out the “#”");
      if (/^\d/.exec(text)) refuse("a program has no BigInt: use a number");
      if (text === "import" && /^ +type\b/.test(after)) refuse(TYPESCRIPT_ADVICE);
      if (text === "import" && !/^\s*(:|\([^()]*\)\s*\{)/.test(after)) refuse("a program is one file, and cannot import another");
      if (text === "export" && /^ +(const|let|var|function|class)/.test(after)) replace("");
      if (text === "export" && /^\s*[{*]/.test(after)) refuse("a program has no list of exports: write “export default { … }”");
      if (text.endsWith("default")) replace("let $default =");
    }
    this.checkSyntax();
    this.refuseAsync();
    const exported = this.tokens.find(({ text }) => text.endsWith("default"));
    this.exportStart = exported?.start ?? failAt(this.lineAt(source.trimEnd().length), "a program needs “export default { … }”");
  }

  checkSyntax() {
    try {
      this.compile([]);
    } catch (error) {
      const line = error instanceof SyntaxError ? lineOfError(error) : 0;
      if (TYPESCRIPT.exec(this.text.split("\n")[line - 1] ?? "")) failAt(line, TYPESCRIPT_ADVICE);
      throw error;
    }
  }

  /** Refuses async functions, which would swallow exceptions and never go on after `await`. Only a keyword cannot be renamed. */
  refuseAsync() {
    const keyword = this.tokens.find(({ text, start }) => text === "async" && !this.accepts([[[start, "$"]]]));
    if (keyword) failAt(this.lineAt(keyword.start), "a program has no async functions: handle each reply in a handler of its own");
  }

  /** @param {number} position */
  lineAt(position) {
    return this.text.slice(0, position).split("\n").length;
  }

  /**
   * Returns the line that most likely declares a path of keys in the default export.
   *
   * @param {string[]} path
   */
  lineOfKey(path) {
    const find = (/** @type {number} */ from, /** @type {string} */ key) => {
      const pattern = new RegExp(`(?<![\\w.])${key.replace(/\W/g, ".")}["']?\\s*[:(]`);
      return from + Math.max(0, this.text.slice(from).search(pattern));
    };
    return this.lineAt(path.reduce(find, this.exportStart));
  }

  /**
   * @param {Edit[]} edits
   * @returns {(runtime: unknown) => any}
   */
  compile(edits) {
    let [body, copied] = ["", 0];
    for (const [position, text] of edits.flat().sort((one, other) => one[0] - other[0])) {
      body += this.text.slice(copied, position) + text;
      copied = position;
    }
    const text = `function ($runtime) {${body}${this.text.slice(copied)}\n;return $default}`;
    const compiled = evaluateScript(`"use strict";[${text}]`)[0];
    // A source that closes the function early could keep state outside it.
    const compiledText = typeof compiled === "function" ? FUNCTION_PROTOTYPE.toString.call(compiled) : "";
    return compiledText === text ? compiled : failAt(compiledText.split("\n").length, "the program's brackets do not match");
  }

  /** @param {Edit[]} edits */
  accepts(edits) {
    try {
      return Boolean(this.compile(edits));
    } catch (error) {
      if (error instanceof SyntaxError) return false;
      throw error;
    }
  }

  /**
   * Returns the edits that cause no syntax error. So QuickJS tells a spread from a rest pattern, and a block from a class.
   *
   * @param {Edit[]} edits
   * @returns {Edit[]}
   */
  validEdits(edits) {
    if (edits.length === 0 || this.accepts(edits)) return edits;
    countTrial(this.text, edits[0]?.[0]?.[0] ?? 0);
    const half = edits.length >> 1;
    return half === 0 ? [] : [...this.validEdits(edits.slice(0, half)), ...this.validEdits(edits.slice(half))];
  }

  /** Returns the edits that report copying, `throw` and `try` to the runtime, and give an endless loop its line. */
  hookEdits() {
    /** @type {Edit[]} */
    const edits = [];
    this.tokens.forEach(({ text, start, end }, index) => {
      const next = this.tokens[index + 1];
      if (text === "..." && !REST.exec(this.after(end))) {
        // In `{ ...rest } = object`, the value comes after the pattern.
        const pattern = /^[\w$]+\s*\}\s*=(?![=>])/.exec(this.after(end))?.[0] ?? "";
        edits.push([[end + pattern.length, " $runtime.copied = "]]);
      }
      if (text === "in" && /\bfor\s*\((\w+ +)?[\w$]+\s+$/.test(this.before(start))) edits.push([[end, " $runtime.copied = "]]);
      if (text === "${") edits.push([[end, "$runtime.interpolated = "]]);
      if (text === "throw") edits.push([[end, " $runtime.thrown = "]]);
      if (text === "try" && next) edits.push([[start, "if ($runtime.checkLimits()); else try { "], [next.close, `} ${CATCH}`]]);
      // An interrupt has the line of the last operation that could have thrown.
      if (/^(do|for|while)$/.exec(text)) edits.push([[start, "if (0 in $runtime.limits); else "]]);
    });
    return this.validEdits(edits);
  }

  /** Returns the whole module, and the parts of it whose variables a function inside them may keep. */
  scopes() {
    /** @type {Token[]} */
    const scopes = [{ text: "{", start: 0, end: 0, close: this.text.length }];
    const blocks = new Set(this.tokens.filter(({ text }) => text === "let" || text === "const").map(({ parent }) => parent));
    const isBlock = (/** @type {Token} */ own) =>
      own.text === "{" && (blocks.has(own) || !/([=(,[?]|\b(return|const|let)|(?<!case .*|default):)\s*$/.exec(this.before(own.start)));
    for (const token of this.tokens) {
      const { text, end } = token;
      let { close, parent } = token;
      if (text === "=" || text === ";") {
        // Default parameters and the clauses of a `for` have other copies of the variables than the body has.
        while (parent && parent.text !== "(" && !isBlock(parent)) parent = parent.parent;
        if (parent?.text !== "(") continue;
        close = parent.close;
      } else if (text !== "{" && text !== "loop" && (text !== "=>" || /^\s*\{/.exec(this.after(end)))) continue;
      if (/=>|\)\s*\{|\bclass\b/.exec(this.text.slice(end, close)) && (text !== "{" || isBlock(token))) scopes.push({ ...token, close });
    }
    return scopes;
  }

  /**
   * Returns the edit that adds values to `$runtime.watched` whenever the module's evaluation enters a scope or instantiates a class.
   *
   * @param {Token} scope
   * @param {string} values
   * @returns {Edit}
   */
  watchEdit({ text, start, end }, values) {
    const watch = `void $runtime.watched?.push(${values})`;
    if (text === "loop") return [[end, `if (${watch}); else `]];
    if (text !== "{") return [[end, `${watch} ? 0 : `]];
    // The first case is always evaluated, and nothing equals NaN.
    if (isFollowedBy(this.text, end, /^(case\b|default\s*:)/)) return [[end, `case +${watch}:`]];
    return [[end, /\bclass\b[\w$. ]*\s*$/.exec(this.before(start)) ? `#watched = ${watch};` : `${watch};`]];
  }

  /** @param {number} position */
  before(position) {
    return this.text.slice(Math.max(0, position - CONTEXT_CHARS), position);
  }

  /** @param {number} position */
  after(position) {
    return this.text.slice(position, position + CONTEXT_CHARS);
  }
}
