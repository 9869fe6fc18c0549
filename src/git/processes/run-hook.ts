import { open } from "node:fs/promises";
import { basename, delimiter, resolve } from "node:path";
import { isProgram, searchPath } from "./git-program.ts";
import type { HookInvocation } from "./hook-environment.ts";
import { afterPendingReads } from "./pending-reads.ts";
import type { ProcessGate } from "./process-gate.ts";
import type { ChildExit } from "./spawner.ts";

/** Linux reads no more of a script to find its interpreter. */
const headBytes = 256;

/** What is wrong with the first line of a script. */
interface ScriptDefect {
  readonly cause: string;
  /** Whether the system ignores the `#!` line and runs the script with `sh`. */
  readonly runsWithSh: boolean;
}

/** A hook with its standard input. */
export interface HookRun extends Omit<HookInvocation, "onStderr"> {
  readonly input: Uint8Array;
  /** Gets what the hook writes; of stderr at most 64 KiB. */
  readonly onOutput: (chunk: Uint8Array, stream: "stdout" | "stderr") => void;
}

/** The exit codes with which `env` and shells report that they cannot run a program. */
const cannotRunCodes = [126, 127];

/**
 * Runs a hook until it ends, or until `signal` has ended it. If it cannot start, `problem` says why. Errors: those of
 * `ProcessGate.start`; then the hook has not run.
 */
export async function runHook(gate: ProcessGate, hook: HookRun, signal: AbortSignal): Promise<ChildExit> {
  const exit = await runToEnd(gate, hook, signal);
  const defect = signal.aborted ? undefined : await findScriptDefect(hook.file, hook.directories.gitDir);
  if (!defect || (exit.code === 0 && !defect.runsWithSh)) return exit;
  const hasNotStarted = exit.problem !== undefined || (!defect.runsWithSh && cannotRunCodes.includes(exit.code ?? 0));
  if (hasNotStarted) return { ...exit, problem: defect.cause };
  // Some interpreters cope with the defect, so the exit code may be the hook's verdict.
  hook.onOutput(Buffer.from(`warning: hook "${basename(hook.file)}": ${defect.cause}\n`), "stderr");
  return exit;
}

async function runToEnd(gate: ProcessGate, { input, onOutput, ...hook }: HookRun, signal: AbortSignal): Promise<ChildExit> {
  await using child = await gate.startHook({ ...hook, onStderr: (chunk) => onOutput(chunk, "stderr") }, signal);
  child.stdout.on("data", (chunk: Uint8Array) => onOutput(chunk, "stdout"));
  child.stdin.end(input);
  const exit = await child.exited;
  // A program that the hook left running may hold its output open for ever.
  await afterPendingReads();
  return exit;
}

/** Finds why a script may fail to start. `cwd` is the script's. Undefined if its first line is fine or unreadable. */
export async function findScriptDefect(file: string, cwd: string): Promise<ScriptDefect | undefined> {
  const head = await readHead(file).catch(() => "");
  if (/^(\xff\xfe|\xfe\xff)/.test(head)) return { cause: "it is saved as UTF-16; save it as UTF-8 without a BOM", runsWithSh: false };
  if (head.startsWith("\xef\xbb\xbf")) return { cause: "a BOM hides its #! line; save it as UTF-8 without a BOM", runsWithSh: true };
  const line = /^#![ \t]*([^\n]*)/.exec(head)?.[1];
  if (line === undefined) return undefined;
  if (line.includes("\r")) return { cause: "it has CRLF line endings; save it with LF", runsWithSh: false };
  const [interpreter = "", argument = ""] = Buffer.from(line, "latin1")
    .toString()
    .split(/[ \t]+/);
  const missing = (name: string) => ({ cause: `its interpreter ${name} is missing or not executable`, runsWithSh: false });
  if (!isProgram(resolve(cwd, interpreter))) return missing(interpreter);
  if (basename(interpreter) !== "env" || !/^\w[\w.+-]*$/.test(argument)) return undefined;
  return searchPath()
    .split(delimiter)
    .some((dir) => isProgram(resolve(cwd, dir, argument)))
    ? undefined
    : missing(argument);
}

async function readHead(file: string): Promise<string> {
  const handle = await open(file);
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(headBytes), 0, headBytes, 0);
    return buffer.toString("latin1", 0, bytesRead);
  } finally {
    await handle.close();
  }
}
