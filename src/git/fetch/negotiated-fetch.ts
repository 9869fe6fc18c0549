import { CodedError } from "../../base/index.ts";
import type { UploadPackOptions } from "../git.ts";
import type { ProcessGate } from "../processes/process-gate.ts";
import { type ProgramOutput, talk } from "../processes/talk.ts";
import { delimPkt, encodePkt, flushPkt, PktReader } from "../protocol/pkt-line.ts";
import { protocolVersion } from "../protocol/ref-advertisement.ts";
import { untilAborted } from "../protocol/until-aborted.ts";
import type { RepositoryView } from "../repository-view.ts";

export interface NegotiatedFetchLimits {
  readonly maxRequestBytes: number;
}

/** A client that wants more is passed to git before it has finished, so that its request is not buffered. */
const maxHeldBytes = 64 * 1024;
const unlimited = { maxBytes: Number.MAX_SAFE_INTEGER };

/**
 * Serves a fetch of protocol version 0 or 1 over a connection that stays open, where client and server find out in turns what they have in common.
 * The client has got the refs already. Git starts once the client has said what it wants. Errors: `git_failed`, `limit_exceeded`,
 * `protocol_error`, those of `stdin`.
 */
export async function* negotiatedFetch(
  gate: ProcessGate,
  { maxRequestBytes }: NegotiatedFetchLimits,
  view: RepositoryView,
  stdin: AsyncIterable<Uint8Array>,
  { gitProtocol, signal, startPacking, onlyListed, hideRefs = [] }: UploadPackOptions,
): AsyncGenerator<ProgramOutput, void, undefined> {
  const reader = new PktReader({ maxBytes: maxRequestBytes }, untilAborted(stdin, signal));
  try {
    const wants = await readWants(reader);
    if (!wants) return;
    using _turn = await startPacking?.(signal);
    const directories = await view.snapshot(signal, { withRefs: true });
    const wishes = {
      ...(protocolVersion(gitProtocol) > 0 && { protocol: gitProtocol }),
      ...(onlyListed && { onlyWithout: hideRefs }),
    };
    const operands = { path: directories.gitDir };
    const invocation = { command: "upload-pack", flags: ["--strict"], operands, directories, ...wishes } as const;
    yield* talk(gate, { invocation, stdin: joined(wants, reader, maxRequestBytes), select: afterRefs }, signal);
  } finally {
    reader.close();
  }
}

/** Undefined if the client wants nothing. A client that leaves in the middle is left to git, which says so. */
async function readWants(reader: PktReader): Promise<Uint8Array | undefined> {
  const lines: Uint8Array[] = [];
  for (let heldBytes = 0; ; heldBytes += lines.at(-1)?.length ?? 0) {
    if (heldBytes > maxHeldBytes) return Buffer.concat(lines);
    const pkt = await reader.next();
    if (pkt?.type === "data") lines.push(encodePkt(pkt.payload));
    else if (lines.length === 0) return undefined;
    else return Buffer.concat(pkt ? [...lines, pkt.type === "flush" ? flushPkt : delimPkt] : lines);
  }
}

async function* joined(wants: Uint8Array, reader: PktReader, maxBytes: number): AsyncGenerator<Uint8Array, void, undefined> {
  yield wants;
  let bytes = wants.length;
  for await (const chunk of reader.rest()) {
    bytes += chunk.length;
    if (bytes > maxBytes) throw new CodedError("limit_exceeded", `a fetch request may have at most ${maxBytes} bytes`, { maxBytes });
    yield chunk;
  }
}

/** Git lists the refs at first, as on any connection. */
async function* afterRefs(stdout: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  const reader = new PktReader(unlimited, stdout);
  for (let pkt = await reader.next(); pkt && pkt.type !== "flush"; ) pkt = await reader.next();
  yield* reader.rest();
}
