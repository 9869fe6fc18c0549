import type { ByteString } from "../base/index.ts";
import { gitFailed, type ProcessGate } from "./processes/process-gate.ts";
import { readOutput } from "./processes/read-output.ts";
import type { RepositorySnapshot } from "./repository-view.ts";

/** See `Git.setConfig`. */
export async function setConfig(
  gate: ProcessGate,
  directories: RepositorySnapshot,
  name: string,
  value: ByteString | undefined,
  signal: AbortSignal,
): Promise<void> {
  const flags = ["--file=config", ...(value === undefined ? ["--unset-all", name] : ["--replace-all", name, value])];
  const { exit } = await readOutput(gate, { command: "config", flags, directories }, "", signal);
  if (exit.code !== 0) throw gitFailed("config", exit);
}
