import { lookup } from "node:dns/promises";
import { neverAborted, SingleFlight } from "../../base/index.ts";

/**
 * Returns a function that resolves a host name to all its addresses. Concurrent lookups of a name share one call: a lookup cannot be
 * cancelled and holds a thread of the pool, so retries would pile up while the name server is down.
 */
export function sharedLookups(): (host: string) => Promise<readonly string[]> {
  const flights = new SingleFlight<readonly string[]>();
  return (host) => flights.run(host, neverAborted, async () => (await lookup(host, { all: true })).map(({ address }) => address));
}
