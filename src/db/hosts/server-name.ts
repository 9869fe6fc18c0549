import type { ServerAddress } from "./connection-url.ts";

/**
 * Gives distinct names to addresses that share HOST:PORT, as behind one pooler: `HOST:PORT/DATABASE`, with `#2`, `#3`
 * and so on if they share the database too. Names contain no user, since they appear in metrics.
 */
export function withDistinctNames(addresses: readonly ServerAddress[]): readonly ServerAddress[] {
  const uses = new Map<string, number>();
  return addresses.map((address) => {
    if (!addresses.some((other) => other !== address && other.name === address.name)) return address;
    const name = `${address.name}/${encodeURIComponent(address.database)}`;
    const count = (uses.get(name) ?? 0) + 1;
    uses.set(name, count);
    return { ...address, name: count === 1 ? name : `${name}#${count}` };
  });
}
