import type { ByteString } from "../../base/index.ts";
import { gitFailed, type ProcessGate } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";
import type { VersionDirs } from "./version-view.ts";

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
  directories: VersionDirs,
  { name, value, replaces }: ConfigChange,
  signal: AbortSignal,
): Promise<void> {
  const action = value === undefined ? ["--unset-all", name] : ["--replace-all", name, value];
  const flags = ["--file=config", ...(replaces === undefined ? action : ["--fixed-value", ...action, replaces])];
  const { exit } = await readOutput(gate, { command: "config", flags, directories }, "", signal);
  if (exit.code !== 0 && !(value === undefined && exit.code === notSet)) throw gitFailed("config", exit);
}

/** One value of a git configuration. The first and last part of the name are in lower case. */
export interface ConfigEntry {
  readonly name: ByteString;
  /** Undefined if the file has only the name, which means "true". */
  readonly value: ByteString | undefined;
}

/** Reads the text of a git configuration file as git reads it. Errors: `git_failed`. */
export async function parseConfig(gate: ProcessGate, text: Uint8Array, signal: AbortSignal): Promise<readonly ConfigEntry[]> {
  const { text: output, exit } = await readOutput(gate, { command: "config", flags: ["--file=-", "--null", "--list"] }, text, signal);
  if (exit.code !== 0) throw gitFailed("config", exit);
  return output
    .split("\0")
    .filter((entry) => entry !== "")
    .map((entry) => {
      const end = entry.indexOf("\n");
      return end < 0 ? { name: entry, value: undefined } : { name: entry.slice(0, end), value: entry.slice(end + 1) };
    });
}
