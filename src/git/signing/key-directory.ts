import { mkdir, open, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, type Clock, CodedError, Semaphore, startDeadline, toByteString } from "../../base/index.ts";
import type { GitCommand } from "../processes/command-table.ts";
import type { ProcessGate } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";
import type { ChildExit } from "../processes/spawner.ts";

export interface KeyDirectoryDeps {
  readonly clock: Clock;
  readonly gate: ProcessGate;
}

/** One use of a key's directory. */
export interface KeyUse {
  /** The directory's path for the arguments of children. */
  readonly dir: ByteString;
  readonly gate: ProcessGate;
  readonly signal: AbortSignal;
}

/** A key has two directories, so that a merge never waits for signature verification. */
export interface KeyDirectories {
  readonly signing: KeyDirectory;
  readonly checking: KeyDirectory;
}

const maxWaiting = 512;
const deadlineMs = 30_000;
/** The path of a socket has about 100 bytes at most, and gpg-agent needs 20 of them for its names. */
const maxPathBytes = 80;

/** The private directory in which programs use one key, for one call at a time. It exists only during a use. */
export class KeyDirectory {
  readonly #path: string;
  readonly #deps: KeyDirectoryDeps;
  readonly #permits = new Semaphore(1, maxWaiting);

  constructor(options: { readonly path: string }, deps: KeyDirectoryDeps) {
    this.#path = options.path;
    this.#deps = deps;
  }

  /** Runs `work` while the directory has `files`. Errors: `limit_exceeded`, `deadline_exceeded`, those of `work`. */
  async with<T>(files: Readonly<Record<string, ByteString>>, signal: AbortSignal, work: (use: KeyUse) => Promise<T>): Promise<T> {
    const path = this.#path;
    using deadline = startDeadline(this.#deps.clock, deadlineMs, signal);
    using _permit = await this.#permits.acquire(deadline.signal);
    await mkdir(path, { recursive: true, mode: 0o700 });
    try {
      for (const [name, content] of Object.entries(files)) await writeFile(join(path, name), content, { encoding: "latin1", mode: 0o600 });
      // Linux has a short path for every open directory.
      await using opened = process.platform === "linux" && Buffer.byteLength(path) > maxPathBytes ? await open(path) : undefined;
      const dir = opened ? `/proc/${process.pid}/fd/${opened.fd}` : toByteString(path);
      return await work({ dir, gate: this.#deps.gate, signal: deadline.signal });
    } finally {
      await rm(path, { recursive: true, force: true });
    }
  }
}

/** Runs a program and returns its output. Errors: `internal` if it fails. */
export async function outputOf(
  use: KeyUse,
  command: GitCommand,
  flags: readonly ByteString[],
  input: Uint8Array | "" = "",
): Promise<ByteString> {
  const { text, exit } = await readOutput(use.gate, { command, flags }, input, use.signal);
  if (exit.code !== 0) throw programFailed(command, exit);
  return text;
}

/** Runs a program that checks `input`. Returns its output, or undefined if it refuses. Errors: `internal` if it gives no verdict. */
export async function verdictOf(
  use: KeyUse,
  command: GitCommand,
  flags: readonly ByteString[],
  input: Uint8Array,
): Promise<ByteString | undefined> {
  const { text, exit } = await readOutput(use.gate, { command, flags }, input, use.signal);
  if (exit.code === undefined) throw programFailed(command, exit);
  return exit.code === 0 ? text : undefined;
}

/** The error for a program that failed. Its code is not `git_failed`, which callers take for a merge that failed. */
export function programFailed(program: GitCommand, { code, problem, stderr }: ChildExit): CodedError {
  return new CodedError("internal", "the program for signatures failed", {
    program,
    exitCode: code,
    problem,
    stderr: stderr.trim().replaceAll(/\s+/g, " "),
  });
}
