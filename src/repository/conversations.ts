import { type Clock, CodedError, type Late, linkSignals, onePerTurn, sharedAbortController, startDeadline } from "../base/index.ts";
import { type GitService, Negotiation, type ProgramOutput, RequestSplitter, readArchiveRequest, untilAborted } from "../git/index.ts";
import type { CallLimits } from "../limits/index.ts";
import { held } from "./held.ts";
import { openForRead, openForWrite } from "./open-for-caller.ts";
import type { Repositories, RepositoryVersion } from "./repositories.ts";
import { knownProtocol, type SmartHttpRequest } from "./smart-http.ts";

export interface FetchRequest extends SmartHttpRequest {
  /** Hears what the client says. Default: nobody wants to know. */
  readonly negotiation?: Negotiation;
}

/**
 * Whole conversations of git over one connection, as over SSH. Each method resolves once the repository is found. The server speaks first, and
 * `stdin` need not end. Errors: those of `Repositories.open`; then `git_failed` with `exitCode` and `stderr`, `protocol_error`, `deadline_exceeded`.
 */
export interface Conversations {
  uploadPack(request: FetchRequest, stdin: AsyncIterable<Uint8Array>): Promise<AsyncIterable<ProgramOutput>>;
  receivePack(request: SmartHttpRequest, stdin: AsyncIterable<Uint8Array>): Promise<AsyncIterable<ProgramOutput>>;
  uploadArchive(request: SmartHttpRequest, stdin: AsyncIterable<Uint8Array>): Promise<AsyncIterable<ProgramOutput>>;
}

export interface ConversationsDeps {
  readonly clock: Clock;
  readonly limits?: CallLimits | undefined;
}

/** Whoever may read now may not be allowed to later. So a client must soon say what it wants. */
const negotiationMs = 600_000;
const archiveRequestMs = 60_000;

export function createConversations(repositories: Late<Repositories>, { clock, limits }: ConversationsDeps): Conversations {
  const deps = { repositories };
  return {
    async uploadPack(request, stdin) {
      const version = await openForRead(deps, request.name, request);
      return held(fetches(version, request, stdin, { clock, limits }), request.signal, () => version[Symbol.asyncDispose]());
    },
    async receivePack(request, stdin) {
      const { signal, hideRefs } = request;
      const refs = await openForRead(deps, request.name, request, { toWrite: true });
      let release = async () => {
        release = async () => {};
        await refs[Symbol.asyncDispose]();
      };
      const answer = async function* (): AsyncGenerator<ProgramOutput> {
        yield* greeting(refs, "git-receive-pack", request);
        await release();
        const push = await begun(untilAborted(stdin, signal));
        if (!push) return;
        await using write = await openForWrite(deps, request.name, request);
        for await (const bytes of write.receivePack(push, signal, { staysOpen: true, hideRefs })) yield { to: "stdout", bytes };
      };
      return held(answer(), signal, () => release());
    },
    async uploadArchive(request, stdin) {
      const { signal } = request;
      const version = await openForRead(deps, request.name, request);
      const readRequest = async () => {
        using deadline = startDeadline(clock, archiveRequestMs, signal);
        return await readArchiveRequest(stdin, deadline.signal);
      };
      const answer = async function* (): AsyncGenerator<ProgramOutput> {
        yield* version.uploadArchive(await readRequest(), signal);
      };
      return held(answer(), signal, () => version[Symbol.asyncDispose]());
    },
  };
}

async function* greeting(version: RepositoryVersion, service: GitService, request: SmartHttpRequest): AsyncGenerator<ProgramOutput> {
  const { gitProtocol, hideRefs } = request;
  for await (const bytes of onePerTurn(version.advertise(service, knownProtocol(gitProtocol), { staysOpen: true, hideRefs })))
    yield { to: "stdout", bytes };
}

/** Serves a fetch, or several in protocol version 2. */
async function* fetches(
  version: RepositoryVersion,
  request: FetchRequest,
  stdin: AsyncIterable<Uint8Array>,
  { clock, limits }: Pick<ConversationsDeps, "clock" | "limits">,
): AsyncGenerator<ProgramOutput> {
  const { gitProtocol, hideRefs, onlyListed, caller, signal, negotiation = new Negotiation() } = request;
  const slow = sharedAbortController();
  using _timer = clock.timer(negotiationMs, () => {
    if (!negotiation.isDone) slow.abort(new CodedError("deadline_exceeded", "waiting for negotiation: the client took too long"));
  });
  using linked = linkSignals(signal, slow.signal);
  const protocol = knownProtocol(gitProtocol);
  const startPacking = limits && ((packing: AbortSignal) => limits.startPacking(caller?.address, packing));
  const options = { gitProtocol: protocol, signal: linked.signal, hideRefs, onlyListed, ...(startPacking && { startPacking }) };
  const heard = negotiation.listen(untilAborted(stdin, linked.signal));
  yield* greeting(version, "git-upload-pack", request);
  if (protocol !== "version=2") return yield* version.negotiatedFetch(heard, options);
  const requests = new RequestSplitter(heard);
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
async function begun(stream: AsyncIterable<Uint8Array>): Promise<AsyncIterable<Uint8Array> | undefined> {
  const iterator = stream[Symbol.asyncIterator]();
  const first = await iterator.next();
  if (first.done) return undefined;
  return (async function* () {
    yield first.value;
    yield* { [Symbol.asyncIterator]: () => iterator };
  })();
}
