// Runs a standalone node until it is killed. Argument: its directory. Prints the node's URL.
import { join } from "node:path";
import { startStandaloneNode } from "./standalone-node.ts";

const dir = process.argv[2] ?? "";
// A killed node leaves its temporary files. The next one empties their directory.
const { url } = await startStandaloneNode(dir, { git: { tempDir: join(dir, "git") } });
process.stdout.write(`${url}\n`);
