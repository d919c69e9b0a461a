// The one function of Node.js that the package uses, in place of all of `@types/node`.
declare module "node:fs" {
  export function readFileSync(path: URL): Uint8Array<ArrayBuffer>;
}
