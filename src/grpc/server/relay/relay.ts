import type { ClientHttp2Session, OutgoingHttpHeaders } from "node:http2";
import type { Socket } from "node:net";
import { status } from "@grpc/grpc-js";
import { abortable, CodedError, Semaphore } from "../../../base/index.ts";
import type { Metrics } from "../../../observability/index.ts";
import type { LimitOptions } from "../call-permits.ts";
import { openSidechannel } from "../handler-context.ts";
import type { RedirectDeps } from "../redirect.ts";
import { interruptionError, type RunningCall } from "../running-call.ts";
import { metadataText } from "../server-call.ts";
import { dial, openSession, type Peer, type RelayDeps } from "./peer-connection.ts";
import { type RelayOutcome, relayCall } from "./relayed-call.ts";
import { SharedSessions } from "./shared-sessions.ts";
import { SidechannelBridge } from "./sidechannel-bridge.ts";

/** Each owner that drops packets costs a connect timeout. */
const maxAttempts = 2;

/** Marks a relayed call, which is never relayed again. Its value is the client's address. */
export const relayedKey = "gitaly-relayed";

/** Relays calls to other members. */
export class Relay implements Disposable {
  readonly #deps: RelayDeps;
  readonly #sessions: SharedSessions;

  constructor(deps: RelayDeps) {
    this.#deps = deps;
    this.#sessions = new SharedSessions(deps);
  }

  /**
   * Streams a call through a member. Returns false if the member did not serve it and a retry elsewhere is safe: no write handler has
   * started, and nothing has been consumed from the client or sent to it. Errors: `RelayedStatus`; `node_unavailable`, or `outcome_unknown`
   * for a write, if the connection fails; the call's own.
   */
  async through(peer: Peer, call: RunningCall): Promise<boolean> {
    const isRead = call.method.route.kind === "read";
    const attempt = new Attempt(peer, call, this.#deps);
    // A write must not use a connection that is already dead, nor a callback one that a draining node is closing.
    const isShared = isRead && !call.isCallback && !attempt.hasSidechannel;
    const result = await (isShared ? attempt.onShared(this.#sessions) : attempt.onOwnConnection()).catch((error: unknown) => {
      throw call.signal.aborted ? interruptionError(call.method, call.signal.reason, error) : error;
    });
    const isUnavailable = result.outcome === "lost" || (result.outcome === "ended" && result.error?.code === status.UNAVAILABLE);
    if (result.outcome === "not started" || (isRead && isUnavailable && !attempt.hasExchanged)) return false;
    if (result.outcome === "lost") throw connectionLostError(peer, isRead, result.cause);
    Object.assign(call.trailer, result.trailer);
    if (result.error) throw result.error;
    return true;
  }

  [Symbol.dispose](): void {
    this.#sessions[Symbol.dispose]();
  }
}

/** One call to one member. */
class Attempt {
  /** Whether more than the first request has been consumed from the client, or a response sent to it. */
  hasExchanged = false;
  readonly #peer: Peer;
  readonly #call: RunningCall;
  readonly #deps: RelayDeps;

  constructor(peer: Peer, call: RunningCall, deps: RelayDeps) {
    this.#peer = peer;
    this.#call = call;
    this.#deps = deps;
  }

  get hasSidechannel(): boolean {
    return this.#call.metadata["gitaly-sidechannel-id"] !== undefined && this.#call.backchannel !== undefined;
  }

  async onShared(sessions: SharedSessions): Promise<RelayOutcome> {
    const session = await sessions.sessionFor(this.#peer, this.#call.signal).catch(() => this.#call.signal.throwIfAborted());
    return session ? await this.#send(session) : { outcome: "not started" };
  }

  async onOwnConnection(): Promise<RelayOutcome> {
    const { signal } = this.#call;
    const socket = await dial(this.#peer, this.#deps, signal).catch(() => signal.throwIfAborted());
    if (!socket) return { outcome: "not started" };
    const bridge = this.hasSidechannel ? this.#bridge(socket) : undefined;
    const session = openSession(this.#peer, bridge?.calls ?? socket, this.#deps.clock);
    try {
      const result = await this.#send(session);
      if (result.outcome !== "ended" || !bridge?.copied) return result;
      // The status may overtake the end of the sidechannel. An error status is more informative than the copy's error.
      await abortable(result.error ? bridge.copied.catch(() => {}) : bridge.copied, signal);
      return result;
    } finally {
      session.destroy();
      socket.destroy();
    }
  }

  #bridge(socket: Socket): SidechannelBridge {
    const openToClient = () => {
      this.hasExchanged = true;
      return openSidechannel(this.#call);
    };
    return new SidechannelBridge(socket, { clock: this.#deps.clock, openToClient });
  }

  async #send(session: ClientHttp2Session): Promise<RelayOutcome> {
    const call = this.#call;
    const relayed = await call.toRelay();
    const authorization = this.#deps.access?.tokenToRelay(metadataText(call.metadata, "authorization"));
    const metadata = {
      ...call.metadata,
      ...(authorization !== undefined && { authorization }),
      [relayedKey]: call.peer,
      "x-gitlab-correlation-id": call.correlationId,
      // Nodes of every version serve such a call, whatever their view of the ring.
      "gitaly-redirect-hops": "2",
    };
    const onHeader = (header: OutgoingHttpHeaders) => {
      this.hasExchanged ||= relayed.rest !== undefined;
      relayed.onHeader(header);
    };
    const send = (message: Uint8Array) => {
      this.hasExchanged = true;
      return relayed.send(message);
    };
    return await relayCall(session, { ...relayed, metadata, onHeader, send });
  }
}

function connectionLostError({ name }: Peer, isRead: boolean, cause: unknown): CodedError {
  return isRead
    ? new CodedError("node_unavailable", `the relayed call to node ${name} failed`, { node: name }, { cause })
    : new CodedError("outcome_unknown", `the relayed call to node ${name} failed; fetch and compare`, { node: name }, { cause });
}

/** Relays calls to the owners of their repositories. Uses separate permits: a relayed call must not hold one that its callbacks need. */
export function relayToOwners(
  options: LimitOptions,
  deps: { readonly relay: Relay; readonly metrics: Metrics },
): RedirectDeps["relayToOwners"] {
  const permits = new Semaphore(options.maxConcurrentCalls, options.maxQueuedCalls);
  const fallbacks = deps.metrics.counter("gitaly_cluster_relay_fallbacks_total", "Calls served locally because no owner took the relay.");
  return async (call, owners) => {
    using _permit = await permits.acquire(call.signal);
    for (const owner of owners.filter(({ status }) => status === "ready").slice(0, maxAttempts)) {
      if (await deps.relay.through(owner, call as RunningCall)) return true;
    }
    fallbacks.add();
    return false;
  };
}
