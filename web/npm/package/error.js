/** What the package throws for input that it cannot use. */
export class EngineError extends Error {
  /**
   * @param {string} message
   * @param {number | null} [line] The line of the text at fault, from 1.
   * @param {number | null} [column] The column, from 1.
   */
  constructor(message, line = null, column = null) {
    super(message);
    this.name = "EngineError";
    this.line = line;
    this.column = column;
  }
}
