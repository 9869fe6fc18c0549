import { lookup } from "node:dns/promises";

/**
 * Returns a function that resolves a host name to all its addresses. Concurrent lookups of a name share one call: a lookup cannot be
 * cancelled and holds a thread of the pool, so retries would pile up while the name server is down.
 */
export function sharedLookups(): (host: string) => Promise<readonly string[]> {
  const pending = new Map<string, Promise<readonly string[]>>();
  return (host) => {
    const running =
      pending.get(host) ??
      lookup(host, { all: true })
        .then((found) => found.map(({ address }) => address))
        .finally(() => pending.delete(host));
    pending.set(host, running);
    return running;
  };
}
