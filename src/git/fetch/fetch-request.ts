import { createHash } from "node:crypto";
import { MemoryBudget } from "../../base/index.ts";
import { PktReader } from "../protocol/pkt-line.ts";
import { untilAborted } from "../protocol/until-aborted.ts";

/** A `fetch` command of protocol version 2 that any client could have sent. */
export interface FetchCommand {
  /** The whole request. */
  readonly bytes: Uint8Array;
  /** Equal for equivalent commands, whichever client sent them. */
  readonly digest: string;
  /** Which refs the response depends on, besides the objects that the command names. */
  readonly refs: "none" | "tags" | "all";
  /** Whether the client has no objects yet. */
  readonly isClone: boolean;
}

/** A request whose start was read. */
export interface FetchRequest {
  /** Undefined if this is another command, a long one, or one that is not well formed. */
  readonly command: FetchCommand | undefined;
  /** The whole request, to be read once. */
  readonly body: AsyncIterable<Uint8Array>;
  /** Closes the source without waiting for it. */
  close(): void;
}

/** A clone of 20,000 refs fits in. */
const maxCommandBytes = 1024 * 1024;

/** What a chunk takes in memory beside two copies of its bytes. */
const chunkOverheadBytes = 200;

const clientIdentityLine = /^(agent|session-id)=/;
const anyRef = /^(deepen-not |deepen-relative$|filter .*sparse:oid=)/;
const otherLines = [
  /^(command=fetch|object-format=[a-z0-9]+|thin-pack|no-progress|include-tag|ofs-delta|wait-for-done|done)$/,
  /^(want|have|shallow) [0-9a-f]{40,64}$/,
  /^(deepen|deepen-since) [0-9]+$/,
  /^filter /,
];

/** Reads a request of protocol version 2 as far as is needed to know its `fetch` command. Errors: those of `source` and of the budget. */
export async function readFetchRequest(
  source: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
  budget = new MemoryBudget(),
): Promise<FetchRequest> {
  const memory = budget.reserve();
  const iterator = untilAborted(source, signal)[Symbol.asyncIterator]();
  const seen: Uint8Array[] = [];
  let failure: unknown;
  const watched: AsyncIterator<Uint8Array> = {
    next: async () => {
      try {
        const result = await iterator.next();
        if (result.done) return result;
        memory.grow(2 * result.value.length + chunkOverheadBytes);
        seen.push(result.value);
        return result;
      } catch (error) {
        failure = error;
        throw error;
      }
    },
  };
  const command = await readCommand({ [Symbol.asyncIterator]: () => watched }, seen).catch(() => undefined);
  const close = () => {
    memory[Symbol.dispose]();
    void iterator.return?.();
  };
  if (failure !== undefined) {
    close();
    throw failure;
  }
  const next = async (): Promise<IteratorResult<Uint8Array>> => {
    const value = seen.shift();
    return value ? { done: false, value } : await iterator.next();
  };
  const rest = async (): Promise<IteratorResult<Uint8Array>> => {
    close();
    return { done: true, value: undefined };
  };
  return { command, body: { [Symbol.asyncIterator]: () => ({ next, return: rest }) }, close };
}

async function readCommand(source: AsyncIterable<Uint8Array>, seen: readonly Uint8Array[]): Promise<FetchCommand | undefined> {
  const reader = new PktReader({ maxBytes: maxCommandBytes }, source);
  const hash = createHash("sha256");
  let [refs, isClone, isFirst]: [FetchCommand["refs"], boolean, boolean] = ["none", true, true];
  for (;;) {
    const pkt = await reader.next();
    if (!pkt || pkt.type === "response-end") return undefined;
    if (pkt.type === "flush") return { bytes: Buffer.concat(seen), digest: hash.digest("hex"), refs, isClone };
    const line = pkt.type === "data" ? pkt.payload.toString("latin1").replace(/\n$/, "") : "";
    if (isFirst && line !== "command=fetch") return undefined;
    isFirst = false;
    if (clientIdentityLine.test(line)) continue;
    if (pkt.type === "data" && ![anyRef, ...otherLines].some((known) => known.test(line))) return undefined;
    if (anyRef.test(line)) refs = "all";
    else if (line === "include-tag" && refs === "none") refs = "tags";
    isClone &&= !line.startsWith("have ");
    hash.update(`${line}\n`, "latin1");
  }
}
