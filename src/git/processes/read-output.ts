import type { ByteString } from "../../base/index.ts";
import type { GitInvocation, ProcessGate } from "./process-gate.ts";
import type { ChildExit } from "./spawner.ts";

/** Runs a git command and buffers its short output. `input` is its standard input. */
export async function readOutput(
  gate: ProcessGate,
  invocation: GitInvocation,
  input: string | Uint8Array,
  signal: AbortSignal,
): Promise<{ readonly text: ByteString; readonly exit: ChildExit }> {
  await using child = await gate.start(invocation, signal);
  child.stdin.end(input);
  const chunks: Buffer[] = [];
  for await (const chunk of child.stdout.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) chunks.push(chunk);
  const exit = await child.exited;
  signal.throwIfAborted();
  return { text: Buffer.concat(chunks).toString("latin1"), exit };
}
