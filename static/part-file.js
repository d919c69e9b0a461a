// Reads the file of a part of the module. `xtask/src/split.rs` describes its format.

/**
 * Returns the chunks in a file by name, and the names of the files that must be loaded with it.
 *
 * @param {ArrayBuffer} bytes
 */
export async function readPartFile(bytes) {
  const file = await WebAssembly.compile(bytes);
  /** @param {string} name */
  const section = (name) => {
    const [content] = WebAssembly.Module.customSections(file, name);
    if (!content) throw new Error(`A part of the page lacks the section ${name}`);
    return content;
  };
  /** @type {{ chunks: string[], needs: string[] }} */
  const { chunks, needs } = JSON.parse(new TextDecoder().decode(section("contents")));
  return { chunks: new Map(chunks.map((name) => [name, section(name)])), needs };
}
