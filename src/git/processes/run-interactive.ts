import { feed } from "./feed.ts";
import type { GitDirectories } from "./git-environment.ts";
import { type GitInvocation, gitFailed, type ProcessGate } from "./process-gate.ts";
import { withoutLocalPaths } from "./redact-paths.ts";

/** What a program writes for its user. */
export interface ProgramOutput {
  readonly to: "stdout" | "stderr";
  readonly bytes: Uint8Array;
}

export interface InteractiveOptions {
  readonly invocation: GitInvocation & { readonly directories: GitDirectories };
  readonly stdin: AsyncIterator<Uint8Array>;
  /** Selects the part of the program's output to send to the client. Default: all of it. */
  readonly select?: (stdout: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>;
}

/**
 * Connects a client to a git program until either side finishes. The client need not end its stream. Errors: `git_failed` if the program
 * fails, those of `stdin`, the signal's reason.
 */
export async function* runInteractive(
  gate: ProcessGate,
  { invocation, stdin, select = (stdout) => stdout }: InteractiveOptions,
  signal: AbortSignal,
): AsyncGenerator<ProgramOutput, void, undefined> {
  const stderrChunks: string[] = [];
  await using child = await gate.start(
    { ...invocation, onStderr: (text) => stderrChunks.push(Buffer.from(text).toString("latin1")) },
    signal,
  );
  const feeding = feed(stdin, child.stdin, child.exited).then(({ error }) => {
    // The rest will never come: the program must stop waiting for it.
    if (error !== undefined) child.stdin.end();
    return error;
  });
  const flushStderr = function* (): Generator<ProgramOutput, void, undefined> {
    if (stderrChunks.length === 0) return;
    const text = withoutLocalPaths(stderrChunks.splice(0).join(""), invocation.directories);
    yield { to: "stderr", bytes: Buffer.from(text, "latin1") };
  };
  for await (const bytes of select(child.stdout.iterator({ destroyOnReturn: false }) as AsyncIterable<Uint8Array>)) {
    yield* flushStderr();
    yield { to: "stdout", bytes };
  }
  const exit = await child.exited;
  signal.throwIfAborted();
  yield* flushStderr();
  const failure = await feeding;
  if (failure !== undefined) throw failure;
  if (exit.code !== 0) throw gitFailed(invocation.command, { ...exit, stderr: withoutLocalPaths(exit.stderr, invocation.directories) });
}
