import { CodedError, randomHex } from "../base/index.ts";
import { listAll } from "./common/listing.ts";
import type { StoreDeps } from "./common/object-store.ts";

const prefix = "probe/time/";
const leftoverMs = 60 * 60_000;

/**
 * The time on the store's own clock, which timestamps its objects. Reads it once, by writing an object, and extrapolates from there. It is
 * never ahead of the store.
 */
export async function readStoreTime({ store, clock, random }: StoreDeps, signal: AbortSignal): Promise<() => number> {
  const key = prefix + randomHex(random, 16);
  await store.put(key, new Uint8Array(), signal);
  const writtenAtMs = clock.monotonic();
  const objects = await listAll(store, prefix, signal);
  const own = objects.find((object) => object.key === key);
  if (!own) throw new CodedError("store_unavailable", "the object store does not list an object that it took", { key });
  // Also removes the leftovers of nodes that stopped at this point.
  const done = objects.filter((object) => object === own || object.lastModifiedMs < own.lastModifiedMs - leftoverMs);
  await Promise.all(done.map((object) => store.delete(object.key, signal)));
  return () => own.lastModifiedMs + (clock.monotonic() - writtenAtMs);
}
