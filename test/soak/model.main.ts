import { parseArgs } from "node:util";
import { runSeeds } from "../support/model/run-seeds.ts";
import { testSeed } from "../support/soak.ts";

const { values } = parseArgs({ options: { seed: { type: "string" }, minutes: { type: "string" }, sequences: { type: "string" } } });
const [firstSeed, minutes, sequences] = [values.seed ?? testSeed(), values.minutes ?? 1, values.sequences ?? Infinity].map(Number);
if (!firstSeed || !minutes || !sequences) throw new Error("usage: npm run model -- [--seed N] [--minutes N] [--sequences N]");
await runSeeds({ firstSeed, minutes, sequences }, (line) => process.stdout.write(`${line}\n`));
