import { parseArgs } from "node:util";
import { testSeed } from "../support/project/soak.ts";
import { runSeeds } from "../support/server/model/run-seeds.ts";

const { values } = parseArgs({ options: { seed: { type: "string" }, minutes: { type: "string" }, sequences: { type: "string" } } });
const [firstSeed, minutes, sequences] = [values.seed ?? testSeed(), values.minutes ?? 1, values.sequences ?? Infinity].map(Number);
if (!firstSeed || !minutes || !sequences) throw new Error("usage: npm run model -- [--seed N] [--minutes N] [--sequences N]");
await runSeeds({ firstSeed, minutes, sequences }, (line) => process.stdout.write(`${line}\n`));
