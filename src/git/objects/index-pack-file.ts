import type { ObjectFormat } from "../../refs/index.ts";
import { gitFailed, type ProcessGate } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";

/** Writes the index of a complete pack beside it, and returns the index's path. `packFile` ends in ".pack". Errors: `git_failed`. */
export async function indexPackFile(gate: ProcessGate, packFile: string, objectFormat: ObjectFormat, signal: AbortSignal): Promise<string> {
  const flags = ["--no-rev-index", `--object-format=${objectFormat}`];
  const { exit } = await readOutput(gate, { command: "index-pack", flags, operands: { path: packFile } }, "", signal);
  if (exit.code !== 0) throw gitFailed("index-pack", exit);
  return packFile.replace(/\.pack$/, ".idx");
}
