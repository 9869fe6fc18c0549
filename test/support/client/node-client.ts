import { Client, credentials } from "@grpc/grpc-js";
import { GitalyClient } from "../../../src/client/index.ts";

/** A client that sends every call to the node at `HOST:PORT`. An ordinary one learns the ring after some calls, and then prefers owners. */
export function nodeClient(address: string, options: { readonly token?: string } = {}): GitalyClient {
  const connect = () => new Client(address, credentials.createInsecure(), { "grpc.use_local_subchannel_pool": 1 });
  return new GitalyClient({ addresses: address, ...options }, { connect });
}
