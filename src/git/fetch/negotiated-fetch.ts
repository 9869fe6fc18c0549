import { CodedError } from "../../base/index.ts";
import type { VersionView } from "../directories/version-view.ts";
import type { ProcessGate } from "../processes/process-gate.ts";
import { type ProgramOutput, runInteractive } from "../processes/run-interactive.ts";
import { delimPkt, encodePkt, flushPkt, PktReader } from "../protocol/pkt-line.ts";
import { protocolVersion } from "../protocol/ref-advertisement.ts";
import { untilAborted } from "../protocol/until-aborted.ts";
import type { UploadPackLimits, UploadPackOptions } from "./upload-pack.ts";

/** A client that wants more is passed to git before it has finished, so that its request is not buffered. */
const maxHeldBytes = 64 * 1024;
const unlimited = { maxBytes: Number.MAX_SAFE_INTEGER };

/**
 * Serves a stateful fetch of protocol version 0 or 1, in which client and server negotiate over one connection. The client already has the
 * ref advertisement. Git starts once the client has sent its wants. Errors: `git_failed`, `limit_exceeded`, `protocol_error`, those of
 * `stdin`.
 */
export async function* negotiatedFetch(
  gate: ProcessGate,
  { maxRequestBytes }: UploadPackLimits,
  view: VersionView,
  stdin: AsyncIterable<Uint8Array>,
  { gitProtocol, signal, startPacking, onlyListed, hideRefs = [] }: UploadPackOptions,
): AsyncGenerator<ProgramOutput, void, undefined> {
  const reader = new PktReader({ maxBytes: maxRequestBytes }, untilAborted(stdin, signal));
  try {
    const wants = await readWants(reader);
    if (!wants) return;
    using _permit = await startPacking?.(signal);
    const directories = await view.snapshot(signal, { withRefs: true });
    const extraOptions = {
      ...(protocolVersion(gitProtocol) > 0 && { protocol: gitProtocol }),
      ...(onlyListed && { onlyWithout: hideRefs }),
    };
    const operands = { path: directories.gitDir };
    const invocation = { command: "upload-pack", flags: ["--strict"], operands, directories, ...extraOptions } as const;
    yield* runInteractive(gate, { invocation, stdin: concatRequest(wants, reader, maxRequestBytes), select: skipAdvertisement }, signal);
  } finally {
    reader.close();
  }
}

/** Undefined if the client sends no wants. A truncated request is passed on to git, which reports it. */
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

async function* concatRequest(wants: Uint8Array, reader: PktReader, maxBytes: number): AsyncGenerator<Uint8Array, void, undefined> {
  yield wants;
  let bytes = wants.length;
  for await (const chunk of reader.rest()) {
    bytes += chunk.length;
    if (bytes > maxBytes) throw new CodedError("limit_exceeded", `a fetch request may have at most ${maxBytes} bytes`, { maxBytes });
    yield chunk;
  }
}

/** Git starts with its own ref advertisement, as on any connection. */
async function* skipAdvertisement(stdout: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  const reader = new PktReader(unlimited, stdout);
  for (let pkt = await reader.next(); pkt && pkt.type !== "flush"; ) pkt = await reader.next();
  yield* reader.rest();
}
