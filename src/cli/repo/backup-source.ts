import { PassThrough } from "node:stream";
import { CodedError, readMessages, type StoreReader, writeMessage } from "../../base/index.ts";
import type { BackupQuery__Output } from "../../proto/gen/gitaly_gossip/v1/BackupQuery.ts";
import type { BackupReply } from "../../proto/gen/gitaly_gossip/v1/BackupReply.ts";
import type { CliContext } from "../context.ts";
import { formatBytes } from "../output.ts";
import type { Progress } from "../progress.ts";
import { storeUrl } from "../store/copy.ts";

type Call<First, Result> = (
  requests: AsyncIterable<First | { readonly reply: BackupReply }>,
) => AsyncIterable<{ readonly query?: BackupQuery__Output | null; readonly result?: Result | null }>;

/** The store that `--from` names. The command reads it for the node, so its path and credentials need to work only here. */
export class BackupSource implements AsyncDisposable {
  readonly #reader: StoreReader & AsyncDisposable;
  readonly #progress: Progress;

  private constructor(reader: StoreReader & AsyncDisposable, progress: Progress) {
    this.#reader = reader;
    this.#progress = progress;
  }

  /** Errors: `UsageError`, `bad_config`, `failed_precondition`, `store_unavailable`. */
  static async open(from: string, progress: Progress, context: CliContext): Promise<BackupSource> {
    return new BackupSource(await context.deps.openStoreReader(storeUrl("--from", from, context), context.signal), progress);
  }

  /** Makes a call that begins with `first`, replies to the node's queries in their order, and returns its result. */
  async serve<First, Result>(call: Call<First, Result>, first: First, signal: AbortSignal): Promise<Result> {
    const replies = new PassThrough({ objectMode: true });
    async function* requests(): AsyncGenerator<First | { readonly reply: BackupReply }> {
      yield first;
      for await (const pending of readMessages(replies, signal)) yield { reply: await (pending as { reply: Promise<BackupReply> }).reply };
    }
    let readBytes = 0;
    let result: Result | undefined;
    try {
      for await (const response of call(requests())) {
        result ??= response.result ?? undefined;
        if (!response.query) continue;
        const { query } = response;
        const reply = this.#reply(query, signal).then((sent) => {
          readBytes += sent.data?.length ?? 0;
          this.#show(readBytes, Number(query.expectedBytes));
          return sent;
        });
        // The request stream reports a failure.
        reply.catch(() => {});
        await writeMessage(replies, { reply }, signal);
      }
    } catch (error) {
      throw withRemedy(error);
    } finally {
      replies.end();
      this.#progress.end();
    }
    if (result === undefined) throw new CodedError("protocol_error", "the node sent no result");
    return result;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#reader[Symbol.asyncDispose]();
  }

  async #reply({ read, list }: BackupQuery__Output, signal: AbortSignal): Promise<BackupReply> {
    if (read) {
      const part = await this.#reader.read(read.key, Number(read.offset), read.length, signal);
      return part ? { found: true, size: part.sizeBytes, data: part.data } : {};
    }
    if (!list) throw new CodedError("protocol_error", "the node sent an unknown query for the backup");
    const { prefix, continuation, maxKeys, folders } = list;
    const request = {
      prefix,
      continuation: continuation || undefined,
      ...(maxKeys > 0 && { maxKeys }),
      ...(folders && { delimiter: "/" as const }),
    };
    const { objects, prefixes, next = "" } = await this.#reader.list(request, signal);
    const listed = objects.map(({ key, sizeBytes, lastModifiedMs }) => ({
      key,
      size: sizeBytes,
      modifiedAtMs: Math.floor(lastModifiedMs),
    }));
    return { objects: listed, prefixes: [...prefixes], next };
  }

  #show(readBytes: number, expectedBytes: number): void {
    if (expectedBytes === 0) return;
    const done = Math.min(readBytes, expectedBytes);
    this.#progress.show(() => ({
      share: done / expectedBytes,
      text: `${formatBytes(done)} of ${formatBytes(expectedBytes)} read from the backup`,
    }));
  }
}

function withRemedy(error: unknown): unknown {
  if (CodedError.is(error, "not_built_yet")) {
    return new CodedError("failed_precondition", "the node's version lacks --from; nothing was changed, upgrade it first");
  }
  if (!CodedError.is(error, "outcome_unknown")) return error;
  return new CodedError(error.code, `${error.message}; it is safe to repeat the command`, error.fields, { cause: error });
}
