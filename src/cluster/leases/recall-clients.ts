import { LRUCache } from "lru-cache";
import type { GitalyClient } from "../../client/index.ts";
import { grpcPeerOf, type PeerCredentials, peerClient } from "../peer-client.ts";
import type { SendRecall } from "./lease-peers.ts";

const maxClients = 256;

/** Sends recalls over gRPC. It keeps a connection to each holder, because a write waits for the response. */
export class RecallClients implements Disposable {
  readonly #credentials: PeerCredentials;
  /** By lease, since a restarted node needs a new connection anyway. */
  readonly #clients = new LRUCache<string, GitalyClient>({ max: maxClients, dispose: (client) => void client.close() });

  constructor(credentials: PeerCredentials) {
    this.#credentials = credentials;
  }

  readonly send: SendRecall = async (member, { leaseId, path, n }, signal) => {
    const open = () => peerClient(grpcPeerOf(member), this.#credentials);
    const send = async (client: GitalyClient) =>
      (await client.cluster.recallLease({ leaseId, relativePath: path, generation: n }, { signal })).confirmed;
    const key = `${leaseId} ${member.grpcAddress} ${member.gossipAddress}`;
    const kept = this.#clients.get(key) ?? open();
    this.#clients.set(key, kept);
    try {
      return await send(kept);
    } catch {
      // A broken connection must not cost the holder its lease. The next recall opens another one.
      if (this.#clients.peek(key) === kept && !signal.aborted) this.#clients.delete(key);
      signal.throwIfAborted();
      await using fresh = open();
      return await send(fresh);
    }
  };

  /** Closes the connections to the holder of a lease that has ended. */
  forget(leaseId: string): void {
    for (const key of [...this.#clients.keys()]) if (key.startsWith(leaseId)) this.#clients.delete(key);
  }

  [Symbol.dispose](): void {
    this.#clients.clear();
  }
}
