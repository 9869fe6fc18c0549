import { type ClientTls, GitalyClient } from "../client/index.ts";
import type { CliClient } from "./client.ts";

/** Opens a client over the network; see `Connect`. */
export function openClient(address: string, token: string | undefined, tls: () => ClientTls, deadlineMs?: number): CliClient {
  return new GitalyClient({
    addresses: [address],
    tls,
    ...(token === undefined ? {} : { token }),
    ...(deadlineMs === undefined ? {} : { deadlineMs }),
  });
}
