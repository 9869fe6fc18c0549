import type { ByteString } from "../base/index.ts";
import { gitFailed, type ProcessGate } from "./processes/process-gate.ts";
import { readOutput } from "./processes/read-output.ts";
import type { RepositorySnapshot } from "./repository-view.ts";

/** A change of one key in a configuration file. */
export interface ConfigChange {
  readonly name: string;
  /** Undefined only removes. */
  readonly value: ByteString | undefined;
  /** The value to replace, of a key that may have several. Default: all. */
  readonly replaces?: ByteString;
}

/** Git's exit code if there is nothing to remove. */
const notSet = 5;

/** See `Git.setConfig`. */
export async function setConfig(
  gate: ProcessGate,
  directories: RepositorySnapshot,
  { name, value, replaces }: ConfigChange,
  signal: AbortSignal,
): Promise<void> {
  const action = value === undefined ? ["--unset-all", name] : ["--replace-all", name, value];
  const flags = ["--file=config", ...(replaces === undefined ? action : ["--fixed-value", ...action, replaces])];
  const { exit } = await readOutput(gate, { command: "config", flags, directories }, "", signal);
  if (exit.code !== 0 && !(value === undefined && exit.code === notSet)) throw gitFailed("config", exit);
}
