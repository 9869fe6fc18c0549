import { basename } from "node:path";
import { searchPath } from "./git-program.ts";
import type { HookInvocation } from "./hook-environment.ts";
import { afterPendingReads } from "./pending-reads.ts";
import type { ProcessGate } from "./process-gate.ts";
import { findScriptDefect } from "./script-defect.ts";
import type { ChildExit } from "./spawner.ts";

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
  const defect = signal.aborted ? undefined : await findScriptDefect(hook.file, searchPath(), hook.directories.gitDir);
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
