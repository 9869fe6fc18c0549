import { startHttpBackend } from "../support/git/http-backend.ts";

// Serves the repositories below the given directory with git's http-backend, in a process of its own whose processor time can be read.
// Prints the URL. Ends when its stdin does.
const [root = ""] = process.argv.slice(2);
await using server = await startHttpBackend(root);
process.stdout.write(`${server.url}\n`);
for await (const _ of process.stdin);
