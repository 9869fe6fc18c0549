import { PassThrough } from "node:stream";
import {
  abortable,
  type BackupReader,
  type Clock,
  CodedError,
  linkSignals,
  readMessages,
  Semaphore,
  sharedAbortController,
  startDeadline,
} from "../../../base/index.ts";
import type { BackupQuery } from "../../../proto/gen/gitaly_gossip/v1/BackupQuery.ts";
import type { BackupReply__Output } from "../../../proto/gen/gitaly_gossip/v1/BackupReply.ts";

/** Bounds the memory of the replies that nothing has consumed yet. */
const maxOpenQueries = 8;
/** Longer than the command's own timeouts and retries for one request to the backup. */
const replyTimeoutMs = 10 * 60_000;

/**
 * Serves a call whose client reads a backup for this node. `work` gets the first request message and a reader. Each of its reads becomes a
 * query in the response stream, to which the following request messages reply in order. Its result is the last response message.
 */
export async function* withBackupOfClient<Request extends { readonly reply?: BackupReply__Output | null }, Result>(
  requests: AsyncIterable<Request>,
  work: (first: Request, backup: BackupReader, signal: AbortSignal) => Promise<Result>,
  clock: Clock,
  signal: AbortSignal,
): AsyncGenerator<{ readonly query: BackupQuery } | { readonly result: Result }> {
  const messages = requests[Symbol.asyncIterator]();
  const first = await messages.next();
  if (first.done) throw new CodedError("invalid_argument", "no request message");
  const queries = new PassThrough({ objectMode: true });
  const ended = sharedAbortController();
  using linked = linkSignals(signal, ended.signal);
  const backup = readerOver((query) => queries.write(query), messages, clock);
  const end = () => {
    // Reads that still wait send no query then.
    ended.abort(new CodedError("cancelled", "the call has ended"));
    queries.end();
  };
  const outcome = Promise.allSettled([work(first.value, backup, linked.signal).finally(end)]);
  try {
    for await (const query of readMessages(queries, signal)) yield { query };
    const [settled] = await outcome;
    if (settled.status === "rejected") throw settled.reason;
    yield { result: settled.value };
  } finally {
    end();
    await outcome;
  }
}

function readerOver(
  send: (query: BackupQuery) => void,
  messages: AsyncIterator<{ readonly reply?: BackupReply__Output | null }>,
  clock: Clock,
): BackupReader {
  const open = new Semaphore(maxOpenQueries);
  let expectedBytes = 0;
  let previous: Promise<unknown> = Promise.resolve();
  const ask = async (query: BackupQuery, signal: AbortSignal): Promise<BackupReply__Output> => {
    using _permit = await open.acquire(signal);
    signal.throwIfAborted();
    send({ ...query, expectedBytes });
    // An aborted query still consumes its reply, so that later ones get theirs.
    const next = previous.then(() => messages.next());
    previous = next;
    using deadline = startDeadline(clock, replyTimeoutMs, signal);
    const { done, value } = await abortable(next, deadline.signal);
    if (done || !value.reply) throw new CodedError("invalid_argument", "the client did not reply to a query for the backup");
    return value.reply;
  };
  return {
    expect(bytes) {
      expectedBytes += bytes;
    },
    async read(key, offset, length, signal) {
      const { found, size, data } = await ask({ read: { key, offset, length } }, signal);
      if (!found) return undefined;
      const sizeBytes = Number(size);
      if (data.length === Math.max(0, Math.min(length, sizeBytes - offset))) return { sizeBytes, data };
      throw new CodedError("invalid_argument", "the client's reply has the wrong length", { key });
    },
    async list({ prefix, continuation = "", maxKeys = 0, delimiter }, signal) {
      const { objects, prefixes, next } = await ask({ list: { prefix, continuation, maxKeys, folders: delimiter === "/" } }, signal);
      const listed = objects.map(({ key, size, modifiedAtMs }) => ({ key, sizeBytes: Number(size), lastModifiedMs: Number(modifiedAtMs) }));
      return { objects: listed, prefixes, next: next || undefined };
    },
  };
}
