import { Metadata, type ServiceError, status } from "@grpc/grpc-js";
import {
  abortable,
  type Clock,
  type Code,
  CodedError,
  linkSignals,
  type Random,
  randomHex,
  sharedAbortController,
  startDeadline,
} from "../base/index.ts";
import { grpcToken, secretForms, wrongSignature } from "../policy/auth/index.ts";
import { readerFirst } from "../ring/index.ts";
import type { Address } from "./address.ts";
import { Attempt } from "./attempt.ts";
import { type CallFailure, failureError, readFailure, textIn } from "./call-failure.ts";
import { CallRoute, type Target } from "./call-route.ts";
import type { ChannelPool } from "./channel-pool.ts";
import { type ClientMethod, repositoryIn } from "./client-method.ts";
import type { CallOptions, ClientOptions } from "./client-options.ts";
import { type Consistency, consistencyKey } from "./consistency.ts";
import { type CallRoutingOptions, ownersIn } from "./known-nodes.ts";
import type { OwnerCache } from "./owner-cache.ts";
import type { RingWatch } from "./ring-watch.ts";

/** The `grpc-timeout` header has at most eight digits, so an infinite deadline is sent as 10,000 years. */
const maxDeadlineMs = 10_000 * 365 * 86_400_000;

export interface CallRunnerDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly pool: ChannelPool;
  readonly ownerCache: OwnerCache;
  readonly ringWatch: RingWatch;
  readonly consistency: Consistency;
  readonly addresses: readonly Address[];
  /** Aborts when the client closes. */
  readonly closed: AbortSignal;
}

/**
 * The request messages of a call. A single message ends the request at once; in a stream, the rest is sent only after a node has accepted
 * the call.
 */
export type Requests = AsyncIterator<object> & { readonly isSingle?: boolean };

/** A call that no node has accepted yet. */
interface PendingCall {
  readonly method: ClientMethod;
  readonly options: CallOptions;
  readonly route: CallRoute;
  readonly repository: string | undefined;
  readonly routingOptions: CallRoutingOptions;
  /** The number of owners that the client knows for the repository. */
  readonly knownOwners: number | undefined;
  readonly correlationId: string;
  /** The consistency tokens to send with the call; undefined if the caller handles them itself. */
  readonly consistency: string | undefined;
  readonly first: object;
  readonly rest: AsyncIterator<object> | undefined;
  readonly deadline: Date;
  readonly signal: AbortSignal;
  /** The forms of the token that the call has not seen rejected. It signs with the first. */
  readonly secrets: string[];
}

/** Runs calls: follows redirects, fails over to other nodes, and never retries a call that may have taken effect. */
export class CallRunner {
  readonly #options: ClientOptions;
  readonly #deps: CallRunnerDeps;
  readonly #running = new RunningCalls();
  /** The forms of the token, in the order in which calls try them. */
  #secrets: readonly string[];

  constructor(options: ClientOptions, deps: CallRunnerDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#secrets = options.token === undefined ? [] : secretForms(options.token);
  }

  /**
   * Yields the response messages of a call. Sends nothing until the caller reads the first one. Tries `nodes` and then the client's
   * addresses, unless the call targets a repository.
   */
  async *run(
    method: ClientMethod,
    requests: Requests,
    options: CallOptions,
    nodes: readonly Address[] = [],
  ): AsyncGenerator<object, void, undefined> {
    const { clock, random, pool, closed } = this.#deps;
    const { requestStream, responseStream } = method.definition;
    const timeoutMs = options.deadlineMs ?? (requestStream || responseStream ? this.#options.streamDeadlineMs : this.#options.deadlineMs);
    using linked = options.signal && linkSignals(closed, options.signal);
    const deadline = new Date(clock.now() + Math.min(timeoutMs, maxDeadlineMs));
    using timer = startDeadline(clock, timeoutMs, linked?.signal ?? closed);
    try {
      const first = await abortable(requests.next(), timer.signal);
      if (first.done) throw new CodedError("invalid_argument", "a call needs a first message", { method: method.name });
      const repository = repositoryIn(method, first.value);
      const routingOptions = this.#routingOptionsOf(method, options);
      const known = repository === undefined ? undefined : this.#nodesFor(method, repository, routingOptions);
      const start = [...(known?.nodes ?? nodes), ...this.#deps.addresses];
      const pending: PendingCall = {
        method,
        options,
        route: new CallRoute(this.#options.maxHops, start, (address) => pool.recentlyFailed(address)),
        repository,
        routingOptions,
        knownOwners: known?.ownerCount,
        correlationId: options.metadata?.["x-gitlab-correlation-id"] ?? randomHex(random, 16),
        consistency: options.metadata?.[consistencyKey] === undefined ? this.#deps.consistency.text : undefined,
        first: first.value,
        rest: requests.isSingle ? undefined : requests,
        deadline,
        signal: timer.signal,
        secrets: [...this.#secrets],
      };
      while (!(yield* this.#try(pending)));
    } catch (error) {
      throw timer.signal.aborted ? reasonOf(timer.signal) : error;
    } finally {
      // Not awaited: the caller's generator may wait for an event that never comes.
      requests.return?.().then(undefined, () => {});
    }
  }

  #routingOptionsOf({ route }: ClientMethod, { metadata }: CallOptions): CallRoutingOptions {
    const replicas = metadata?.["gitaly-replicas"] ?? "";
    // Writes from all zones go to the same node.
    const zone = route.kind === "read" ? (metadata?.["gitaly-zone"] ?? this.#options.zone ?? "") : "";
    // The node rejects an invalid number.
    return { zone, replicas: /^\d{1,4}$/.test(replicas) ? Number(replicas) : 0 };
  }

  /** Reads are spread over the owners, writes go to the first. */
  #nodesFor(
    method: ClientMethod,
    repository: string,
    routingOptions: CallRoutingOptions,
  ): { readonly nodes: readonly Address[]; readonly ownerCount: number } {
    const { ownerCache, ringWatch, random } = this.#deps;
    ringWatch.recordCall();
    const { owners, ownerCount, fallbacks } = ownerCache.nodesFor(repository, routingOptions);
    const ordered =
      method.route.kind === "read"
        ? readerFirst(owners, routingOptions.zone, ({ address }) => this.#running.at(address.url), random)
        : owners;
    return { nodes: [...ordered.map(({ address }) => address), ...fallbacks], ownerCount };
  }

  /** Tries the call at the next target. @returns true if the call is done, false if another target must be tried. */
  async *#try(pending: PendingCall): AsyncGenerator<object, boolean, undefined> {
    const { method, options, route, signal } = pending;
    const target = route.next();
    // A WatchRing stream does not count as load.
    using _running = pending.repository === undefined ? undefined : this.#running.begin(target.address.url);
    using attempt = await this.#open(pending, target);
    if (!attempt) return false;
    attempt.sendFirst(pending.first, !pending.rest);
    let refused: ServiceError | undefined;
    try {
      refused = await attempt.accepted(this.#deps.clock, this.#options.answerTimeoutMs, signal);
    } catch (error) {
      signal.throwIfAborted();
      this.#deps.pool.markUnresponsive(target.address);
      // A request stream changes nothing before its second message, so another node may take the call.
      if (method.route.kind === "write" && !pending.rest) throw this.#unknownOutcome(pending, target, error);
      this.#markFailed(pending, target, new CodedError("node_unavailable", "the node does not respond", { address: target.address.url }));
      return false;
    }
    const info = { address: target.address.url, hops: route.redirects };
    if (attempt.wasNotStarted) {
      const closing = new CodedError("node_unavailable", "the node closes its connections", { address: target.address.url });
      if (!route.retry(target)) this.#markFailed(pending, target, closing);
      return false;
    }
    if (refused) {
      const failure = readFailure(refused);
      if (failure.node !== "") options.onAttempt?.({ node: failure.node, ...info });
      return this.#refused(pending, target, failure);
    }
    const accepted = { node: textIn(attempt.header, "gitaly-node"), ...info };
    options.onAttempt?.(accepted);
    options.onHeader?.(accepted);
    return yield* this.#accepted(pending, target, attempt);
  }

  async #open(
    { method, options, route, deadline, correlationId, consistency, knownOwners, ...pending }: PendingCall,
    target: Target,
  ): Promise<Attempt | undefined> {
    const { pool, clock } = this.#deps;
    const { zone } = this.#options;
    const [token] = pending.secrets;
    if (target.reconnect) pool.dropConnection(target.address);
    const metadata = requestMetadata({ ...options.metadata, "x-gitlab-correlation-id": correlationId });
    metadata.set("gitaly-redirect", "follow");
    const traceparent = options.metadata?.["traceparent"] ?? this.#options.traceparent?.();
    if (traceparent !== undefined) metadata.set("traceparent", traceparent);
    // The client also sends an empty value, because only calls with this key get tokens back.
    if (consistency !== undefined) metadata.set(consistencyKey, consistency);
    if (target.hops > 0) metadata.set("gitaly-redirect-hops", String(target.hops));
    if (knownOwners) metadata.set("gitaly-known-owners", String(knownOwners));
    if (zone && options.metadata?.["gitaly-zone"] === undefined) metadata.set("gitaly-zone", zone);
    try {
      const connection = await pool.connect(target.address, pending.signal);
      if (token !== undefined) metadata.set("authorization", grpcToken(token, clock.now()));
      return new Attempt(connection, method, metadata, deadline);
    } catch (error) {
      pending.signal.throwIfAborted();
      if (!CodedError.is(error, "node_unavailable")) throw error;
      route.failed(target, error);
      if (pending.repository !== undefined) this.#deps.ownerCache.invalidate(pending.repository, pending.routingOptions);
      return undefined;
    }
  }

  /** Handles a call that ended before a node reported that its handler had started. */
  #refused(pending: PendingCall, target: Target, failure: CallFailure): boolean {
    const { method, route, repository } = pending;
    if (failure.redirect) {
      this.#deps.ringWatch.recordRedirect(target.address);
      const owners = route.redirected(target, failure.node, failure.redirect);
      if (repository !== undefined && owners.length > 0) {
        const { ringFingerprint } = failure.redirect;
        this.#deps.ownerCache.set(repository, ownersIn(failure.redirect), ringFingerprint, pending.routingOptions);
      }
      return false;
    }
    if (failure.message.endsWith(wrongSignature) && pending.secrets.length > 1 && route.retry(target)) {
      this.#secrets = pending.secrets.toReversed();
      pending.secrets.shift();
      return false;
    }
    const error = this.#errorOf(pending, target, failure);
    if (!isBroken(failure)) throw error;
    // A refusal from the node itself shows that no handler started. A broken connection does not.
    const started = failure.node === "" && !pending.rest;
    if (method.route.kind === "write" && started) throw this.#errorOf(pending, target, failure, "outcome_unknown");
    this.#markFailed(pending, target, error);
    return false;
  }

  async *#accepted(pending: PendingCall, target: Target, attempt: Attempt): AsyncGenerator<object, boolean, undefined> {
    const { method, rest, signal } = pending;
    const sendAbort = rest && sharedAbortController();
    using linked = sendAbort && linkSignals(signal, sendAbort.signal);
    // If the caller's request stream throws, the caller gets that error.
    if (rest) void attempt.sendRest(rest, signal).catch((error: unknown) => sendAbort?.abort(error));
    let received = 0;
    try {
      for await (const message of attempt.messages(linked?.signal ?? signal)) {
        received++;
        yield message;
      }
      this.#updateConsistency(pending, attempt);
      return true;
    } catch (error) {
      signal.throwIfAborted();
      if (sendAbort?.signal.aborted || !isServiceError(error)) throw error;
      const failure = readFailure(error);
      // A status that carries the node's name comes from the node. Without the name, it indicates a broken connection.
      const byNode = failure.node !== "";
      const failed = this.#errorOf(pending, target, { ...failure, node: textIn(attempt.header, "gitaly-node") });
      if (!isBroken(failure)) throw failed;
      if (method.route.kind === "write") throw byNode ? failed : this.#errorOf(pending, target, failure, "outcome_unknown");
      // A unary response is delivered only with its status, so the caller has not seen it yet.
      if (rest || (received > 0 && method.definition.responseStream))
        throw byNode ? failed : this.#errorOf(pending, target, failure, "node_unavailable");
      this.#markFailed(pending, target, failed);
      return false;
    }
  }

  #updateConsistency({ consistency }: PendingCall, { trailer }: Attempt): void {
    if (consistency === undefined || !trailer || trailer.get(consistencyKey).length === 0) return;
    this.#deps.consistency.update(consistency, textIn(trailer, consistencyKey));
  }

  #markFailed({ route, repository, routingOptions }: PendingCall, target: Target, error: CodedError): void {
    route.failed(target, error);
    if (repository !== undefined) this.#deps.ownerCache.invalidate(repository, routingOptions);
  }

  #errorOf({ method, route }: PendingCall, target: Target, failure: CallFailure, code?: Code): CodedError {
    return failureError(failure, { method: method.name, address: target.address.url, hops: route.hops }, code);
  }

  #unknownOutcome({ method }: PendingCall, target: Target, cause: unknown): CodedError {
    const fields = { method: method.name, address: target.address.url, grpcCode: status.UNAVAILABLE };
    return new CodedError("outcome_unknown", "the node does not respond", fields, { cause });
  }
}

/** True if the response was lost. The client did not cancel, so CANCELLED means that the node stopped the call. */
function isBroken({ grpcCode }: CallFailure): boolean {
  return grpcCode === status.UNAVAILABLE || grpcCode === status.CANCELLED;
}

function isServiceError(error: unknown): error is ServiceError {
  return error instanceof Error && "metadata" in error && "details" in error;
}

function reasonOf(signal: AbortSignal): unknown {
  if (CodedError.is(signal.reason)) return signal.reason;
  return new CodedError("cancelled", "the call was cancelled", {}, { cause: signal.reason });
}

function requestMetadata(values: Readonly<Record<string, string>>): Metadata {
  const metadata = new Metadata();
  for (const [key, value] of Object.entries(values)) {
    if (!/^[0-9a-z_.-]+$/.test(key) || key.endsWith("-bin") || !/^[\x20-\x7e]*$/.test(value)) {
      throw new CodedError("invalid_argument", "request metadata is not printable ASCII", { key: key.slice(0, 100) });
    }
    metadata.set(key, value);
  }
  return metadata;
}

/** Counts in-flight calls per node, so that reads go to the less loaded ones. */
class RunningCalls {
  readonly #counts = new Map<string, number>();

  at(url: string): number {
    return this.#counts.get(url) ?? 0;
  }

  /** Counts a call until the result is disposed. */
  begin(url: string): Disposable {
    this.#counts.set(url, this.at(url) + 1);
    return {
      [Symbol.dispose]: () => {
        const left = this.at(url) - 1;
        if (left > 0) this.#counts.set(url, left);
        else this.#counts.delete(url);
      },
    };
  }
}
