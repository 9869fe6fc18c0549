import type { ClientHttp2Session } from "node:http2";
import { abortable, CodedError, sharedAbortController } from "../../../base/index.ts";
import { dial, openSession, type Peer, type RelayDeps } from "./peer-connection.ts";

/** HTTP/2 has 2^31 stream ids per connection. */
const lastStreamId = 2 ** 30;

/** One HTTP/2 session to each member that this node has relayed to. */
export class SharedSessions implements Disposable {
  readonly #deps: RelayDeps;
  readonly #current = new Map<string, Promise<ClientHttp2Session>>();
  /** Includes retired sessions, which take no new calls. */
  readonly #open = new Set<ClientHttp2Session>();
  readonly #closed = sharedAbortController();

  constructor(deps: RelayDeps) {
    this.#deps = deps;
  }

  /** Errors: those of `dial`, the signal's reason. */
  async sessionFor(peer: Peer, signal: AbortSignal): Promise<ClientHttp2Session> {
    // If the gRPC address is a name, only the gossip address shows that the member has moved.
    const key = `${peer.grpcTls} ${peer.grpcAddress} ${peer.gossipAddress}`;
    const opening = this.#current.get(key) ?? this.#connect(key, peer);
    this.#current.set(key, opening);
    const session = await abortable(opening, signal);
    if ((session.state.nextStreamID ?? 0) > lastStreamId) this.#retire(key, opening);
    return session;
  }

  [Symbol.dispose](): void {
    this.#closed.abort(new CodedError("node_unavailable", "the node is stopping"));
    for (const session of this.#open) session.destroy();
  }

  #connect(key: string, peer: Peer): Promise<ClientHttp2Session> {
    const opening = dial(peer, this.#deps, this.#closed.signal).then((socket) => {
      const session = openSession(peer, socket, this.#deps.clock);
      this.#open.add(session);
      session.once("goaway", () => this.#retire(key, opening));
      return session.once("close", () => {
        this.#open.delete(session);
        this.#retire(key, opening);
      });
    });
    opening.catch(() => this.#retire(key, opening));
    return opening;
  }

  /** Makes the next call connect again. */
  #retire(key: string, session: Promise<ClientHttp2Session>): void {
    if (this.#current.get(key) === session) this.#current.delete(key);
  }
}
