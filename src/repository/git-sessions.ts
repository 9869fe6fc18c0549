import { type Clock, CodedError, linkSignals, onePerTurn, sharedAbortController, startDeadline } from "../base/index.ts";
import { type GitService, Negotiation, type ProgramOutput, RequestSplitter, readArchiveRequest, untilAborted } from "../git/index.ts";
import type { CallLimits } from "../policy/limits/index.ts";
import { openForRead, openForWrite } from "./open-for-caller.ts";
import type { Repositories } from "./repositories.ts";
import type { RepositoryVersion } from "./repository-version.ts";
import { knownProtocol, type SmartHttpRequest } from "./smart-http.ts";
import { withRelease } from "./with-release.ts";

interface FetchRequest extends SmartHttpRequest {
  /** Collects statistics on the client's negotiation. Default: they are discarded. */
  readonly negotiation?: Negotiation;
}

/**
 * Stateful git sessions over one connection, as over SSH. Each method resolves once the repository is found. The server sends first, and
 * `stdin` need not end. Errors: those of `Repositories.open`; then `git_failed` with `exitCode` and `stderr`, `protocol_error`,
 * `deadline_exceeded`.
 */
export interface GitSessions {
  uploadPack(request: FetchRequest, stdin: AsyncIterable<Uint8Array>): Promise<AsyncIterable<ProgramOutput>>;
  receivePack(request: SmartHttpRequest, stdin: AsyncIterable<Uint8Array>): Promise<AsyncIterable<ProgramOutput>>;
  uploadArchive(request: SmartHttpRequest, stdin: AsyncIterable<Uint8Array>): Promise<AsyncIterable<ProgramOutput>>;
}

export interface GitSessionsDeps {
  readonly clock: Clock;
  readonly limits?: CallLimits | undefined;
}

/** Read access may be revoked later, so a client must finish its request soon. */
const negotiationTimeoutMs = 600_000;
const archiveRequestTimeoutMs = 60_000;

export function createGitSessions(repositories: () => Repositories, { clock, limits }: GitSessionsDeps): GitSessions {
  const deps = { repositories };
  return {
    async uploadPack(request, stdin) {
      const version = await openForRead(deps, request.name, request);
      return withRelease(serveFetches(version, request, stdin, { clock, limits }), request.signal, () => version[Symbol.asyncDispose]());
    },
    async receivePack(request, stdin) {
      const { signal, hideRefs } = request;
      const refs = await openForRead(deps, request.name, request, { toWrite: true });
      let release = async () => {
        release = async () => {};
        await refs[Symbol.asyncDispose]();
      };
      const response = async function* (): AsyncGenerator<ProgramOutput> {
        yield* advertisement(refs, "git-receive-pack", request);
        await release();
        const push = await awaitFirstChunk(untilAborted(stdin, signal));
        if (!push) return;
        await using write = await openForWrite(deps, request.name, request);
        for await (const bytes of write.receivePack(push, signal, { staysOpen: true, hideRefs })) yield { to: "stdout", bytes };
      };
      return withRelease(response(), signal, () => release());
    },
    async uploadArchive(request, stdin) {
      const { signal } = request;
      const version = await openForRead(deps, request.name, request);
      const readRequest = async () => {
        using deadline = startDeadline(clock, archiveRequestTimeoutMs, signal);
        return await readArchiveRequest(stdin, deadline.signal);
      };
      const response = async function* (): AsyncGenerator<ProgramOutput> {
        yield* version.uploadArchive(await readRequest(), signal);
      };
      return withRelease(response(), signal, () => version[Symbol.asyncDispose]());
    },
  };
}

async function* advertisement(version: RepositoryVersion, service: GitService, request: SmartHttpRequest): AsyncGenerator<ProgramOutput> {
  const { gitProtocol, hideRefs } = request;
  for await (const bytes of onePerTurn(version.advertise(service, knownProtocol(gitProtocol), { staysOpen: true, hideRefs })))
    yield { to: "stdout", bytes };
}

/** Serves a fetch, or several in protocol version 2. */
async function* serveFetches(
  version: RepositoryVersion,
  request: FetchRequest,
  stdin: AsyncIterable<Uint8Array>,
  { clock, limits }: GitSessionsDeps,
): AsyncGenerator<ProgramOutput> {
  const { gitProtocol, hideRefs, onlyListed, caller, signal, negotiation = new Negotiation() } = request;
  const slow = sharedAbortController();
  using _timer = clock.timer(negotiationTimeoutMs, () => {
    if (!negotiation.isDone) slow.abort(new CodedError("deadline_exceeded", "waiting for negotiation: the client took too long"));
  });
  using linked = linkSignals(signal, slow.signal);
  const protocol = knownProtocol(gitProtocol);
  const startPacking = limits && ((packing: AbortSignal) => limits.acquirePackPermit(caller?.address, packing));
  const options = { gitProtocol: protocol, signal: linked.signal, hideRefs, onlyListed, ...(startPacking && { startPacking }) };
  const input = negotiation.observe(untilAborted(stdin, linked.signal));
  yield* advertisement(version, "git-upload-pack", request);
  if (protocol !== "version=2") return yield* version.negotiatedFetch(input, options);
  const requests = new RequestSplitter(input);
  for (let next = await requests.next(); next; next = await requests.next()) {
    let failure: CodedError | undefined;
    const onFailure = (error: CodedError) => {
      failure = error;
    };
    for await (const bytes of version.uploadPack(next, { ...options, onFailure })) yield { to: "stdout", bytes };
    if (failure) {
      yield { to: "stderr", bytes: Buffer.from(`${failure.fields["stderr"]}\n`, "latin1") };
      throw failure;
    }
    for await (const _unread of next);
  }
}

/** Waits until a stream has begun. Undefined if it ends without a byte. */
async function awaitFirstChunk(stream: AsyncIterable<Uint8Array>): Promise<AsyncIterable<Uint8Array> | undefined> {
  const iterator = stream[Symbol.asyncIterator]();
  const first = await iterator.next();
  if (first.done) return undefined;
  return (async function* () {
    yield first.value;
    yield* { [Symbol.asyncIterator]: () => iterator };
  })();
}
