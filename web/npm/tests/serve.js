// Starts Vite's development server without a configuration, and prints its address. It ends when standard input does.
// The argument is the path of Vite's module.

import { pathToFileURL } from "node:url";

const { createServer } = await import(pathToFileURL(process.argv[2]).href);
const server = await createServer({ logLevel: "silent", server: { host: "127.0.0.1" } });
await server.listen();
console.log(server.resolvedUrls.local[0]);
process.stdin.on("end", () => process.exit()).resume();
