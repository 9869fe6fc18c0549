import { afterPollPhase, type ByteString } from "../../../../base/index.ts";
import type { RefEntry, RefView } from "../../../../refs/index.ts";

const refsPerYield = 4096;

/** Iterates over refs in name order, yielding to the event loop periodically. */
export async function* eachRef(refs: Pick<RefView, "withPrefix">, prefix: ByteString): AsyncGenerator<RefEntry> {
  let count = 0;
  for (const ref of refs.withPrefix(prefix)) {
    if (++count % refsPerYield === 0) await afterPollPhase();
    yield ref;
  }
}

/** Finds the branches and tags that point to commits, by the id of the commit. */
export async function refsAt(
  refs: Pick<RefView, "withPrefix">,
  oids: Iterable<string>,
): Promise<ReadonlyMap<string, readonly ByteString[]>> {
  const found = new Map(Array.from(oids, (oid) => [oid, [] as ByteString[]]));
  for (const prefix of ["refs/heads/", "refs/tags/"]) {
    for await (const { name, oid, peeled } of eachRef(refs, prefix)) found.get(peeled ?? oid)?.push(name);
  }
  return found;
}
