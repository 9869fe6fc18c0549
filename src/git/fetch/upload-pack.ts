import { type ByteString, CodedError, type MemoryBudget } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { type RefSnapshot, withoutHidden } from "../../refs/index.ts";
import type { RefScope, VersionView } from "../directories/version-view.ts";
import { feed } from "../processes/feed.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import { type GitChild, gitFailed, type ProcessGate } from "../processes/process-gate.ts";
import { withoutLocalPaths } from "../processes/redact-paths.ts";
import type { ChildExit } from "../processes/spawner.ts";
import { boundedChunks } from "../protocol/join-packets.ts";
import { encodePkt, PktReader } from "../protocol/pkt-line.ts";
import { protocolVersion } from "../protocol/ref-advertisement.ts";
import { abortOnReturn, untilAborted } from "../protocol/until-aborted.ts";
import { FetchSession } from "./fetch-session.ts";
import { lsRefs } from "./ls-refs.ts";

export interface UploadPackOptions {
  /** "", "version=1" or "version=2". Any other value is treated as "". */
  readonly gitProtocol: string;
  readonly signal: AbortSignal;
  /** Acquires a permit to generate a pack for this client. Errors: `limit_exceeded`, the signal's reason. Default: no limit. */
  readonly startPacking?: (signal: AbortSignal) => Promise<Disposable | undefined>;
  /** Refs that are not listed, as values of `transfer.hideRefs`. Their objects can be fetched by id all the same, unless `onlyListed` forbids it. */
  readonly hideRefs?: readonly ByteString[] | undefined;
  /** Whether clients get only objects that the listed refs reach. As in git, those of protocol version 2 get any object. Default false. */
  readonly onlyListed?: boolean | undefined;
  /** The refs that the response depends on, if the caller has parsed the request. Default: all. */
  readonly withRefs?: RefScope;
  /** Called with `git_failed` if git fails, even if the response reports the failure to the client. */
  readonly onFailure?: ((error: CodedError) => void) | undefined;
}

export interface UploadPackLimits {
  /** A request may have this many bytes. Default: 128 MiB. */
  readonly maxRequestBytes: number;
}

export interface UploadPackDeps {
  readonly gate: ProcessGate;
  readonly logger: Logger;
  readonly memory: MemoryBudget;
}

/** Serves stateless requests of `git-upload-pack`. */
export class UploadPack {
  readonly #limits: UploadPackLimits;
  readonly #deps: UploadPackDeps;

  constructor(limits: UploadPackLimits, deps: UploadPackDeps) {
    this.#limits = limits;
    this.#deps = deps;
  }

  serve(view: VersionView, body: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncIterable<Uint8Array> {
    return abortOnReturn(options.signal, (signal) => this.#run(view, body, { ...options, signal }));
  }

  async *#run(view: VersionView, body: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncGenerator<Uint8Array, void, undefined> {
    const reader = new PktReader({ maxBytes: this.#limits.maxRequestBytes }, untilAborted(body, options.signal));
    try {
      const first = await reader.next();
      // A client ends a session with an empty request.
      if (first === undefined || first.type !== "data") return;
      if (protocolVersion(options.gitProtocol) === 2 && /^command=ls-refs\n?$/.test(first.payload.toString("latin1"))) {
        yield await serveLsRefs(withoutHidden(view, options.hideRefs), reader, this.#deps.memory);
        await reader.drain(this.#limits.maxRequestBytes);
      } else {
        yield* this.#runChild(view, this.#withFirst(first.payload, reader), options);
      }
    } finally {
      reader.close();
    }
  }

  async *#withFirst(first: Buffer, reader: PktReader): AsyncGenerator<Uint8Array, void, undefined> {
    yield encodePkt(first);
    let seenBytes = 0;
    for await (const chunk of boundedChunks(reader.rest())) {
      seenBytes += chunk.length;
      if (seenBytes > this.#limits.maxRequestBytes) {
        throw new CodedError("limit_exceeded", `a fetch request may have at most ${this.#limits.maxRequestBytes} bytes`, {
          maxBytes: this.#limits.maxRequestBytes,
        });
      }
      yield chunk;
    }
  }

  async *#runChild(
    view: VersionView,
    request: AsyncIterable<Uint8Array>,
    { gitProtocol, signal, startPacking, onFailure, onlyListed, hideRefs = [], withRefs = true }: UploadPackOptions,
  ): AsyncGenerator<Uint8Array, void, undefined> {
    using _permit = await startPacking?.(signal);
    const directories = await view.snapshot(signal, { withRefs });
    const version = protocolVersion(gitProtocol);
    const session = new FetchSession(version);
    await using child = await this.#deps.gate.start(
      {
        command: "upload-pack",
        flags: ["--stateless-rpc", "--strict"],
        operands: { path: directories.gitDir },
        directories,
        ...(version > 0 ? { protocol: gitProtocol } : {}),
        ...(onlyListed && { onlyWithout: hideRefs }),
      },
      signal,
    );
    const feeding = feedRequest(request, child, session);
    for await (const chunk of child.stdout.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      session.onResponse(chunk);
      yield chunk;
    }
    const exit = await child.exited;
    signal.throwIfAborted();
    const feedError = await feeding;
    if (feedError !== undefined) throw feedError;
    if (exit.code === 0 || session.clientLeftEarly) return;
    onFailure?.(gitFailed("upload-pack", { ...exit, stderr: withoutLocalPaths(exit.stderr, directories) }));
    yield* this.#reportFailure(exit, session, directories);
  }

  /** Ends the response after the child failed. Errors: `git_failed`, unless it is a client error and the reason could be sent. */
  *#reportFailure(exit: ChildExit, session: FetchSession, directories: GitDirectories): Generator<Uint8Array, void, undefined> {
    const failure = gitFailed("upload-pack", exit);
    // Git never processed the request: the caller responds with its own error.
    if (exit.code === undefined && !session.hasResponse) throw failure;
    const fatalText = failure.code !== "git_failed" ? failure.message : /^fatal: (?:git upload-pack: )?(.*)$/m.exec(exit.stderr)?.[1];
    const errorPackets = session.errorPackets(withoutLocalPaths(fatalText ?? "git upload-pack failed", directories));
    if (!errorPackets) throw failure;
    yield* errorPackets;
    if (session.isClientError(fatalText ?? "")) return;
    this.#deps.logger.warn("git could not serve a fetch", { error: failure });
    throw reportedFailure(failure);
  }
}

async function serveLsRefs(view: RefSnapshot, reader: PktReader, budget: MemoryBudget): Promise<Uint8Array> {
  using memory = budget.reserve();
  try {
    return await lsRefs(view, reader, memory);
  } catch (error) {
    const text = CodedError.is(error, "protocol_error") ? error.fields["clientText"] : undefined;
    if (typeof text !== "string") throw error;
    return encodePkt(`ERR ${text.slice(0, 1000)}`);
  }
}

/** Feeds the request to the child. Returns the error of the request's stream, if it had one. */
async function feedRequest(request: AsyncIterable<Uint8Array>, child: GitChild, session: FetchSession): Promise<unknown> {
  const source = request[Symbol.asyncIterator]();
  const watched: AsyncIterator<Uint8Array> = {
    next: async () => {
      const result = await source.next();
      if (!result.done) session.onRequest(result.value);
      return result;
    },
  };
  const result = await feed(watched, child.stdin, child.exited);
  source.return?.().catch(() => {});
  // The rest of the request will never come: the child must stop waiting for it.
  if (result.error !== undefined) child.stdin.end();
  return result.error;
}

/** Marks a failure whose reason was sent to the client. */
function reportedFailure({ code, message, fields }: CodedError): CodedError {
  return new CodedError(code, message, { ...fields, answered: true });
}

/** Whether the response to a failed fetch ended with a protocol error message. Such a response is complete and needs no other error. */
export function isReportedToClient(error: unknown): boolean {
  return CodedError.is(error) && error.fields["answered"] === true;
}
