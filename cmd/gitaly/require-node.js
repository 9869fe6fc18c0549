// Ends the process with one line if Node is older than `engines` in package.json asks for. Node 12 must be able to parse this file.
import { readFileSync } from "node:fs";

const { engines } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8"));
const minimum = engines.node.replace(">=", "");
const rank = (version) => version.split(".").reduce((sum, part) => sum * 1000 + Number.parseInt(part, 10), 0);

if (rank(process.versions.node) < rank(minimum)) {
  process.stderr.write(`gitaly needs Node ${minimum} or newer; this is Node ${process.versions.node}\n`);
  process.exit(1);
}
