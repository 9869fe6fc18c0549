import { neverAborted } from "../../../../src/base/index.ts";
import type { ObjectStore } from "../../../../src/objectstore/index.ts";
import type { ArtifactExt } from "../../../../src/storage/index.ts";

const artifact = (ext: string) => new RegExp(`^pools/\\w+/p/.*\\.${ext}$`);
const artifacts = {
  pack: artifact("pack"),
  idx: artifact("idx"),
  rev: artifact("rev"),
  bitmap: artifact("bitmap"),
  graph: artifact("graph"),
  refs: artifact("refs"),
} satisfies Record<ArtifactExt, RegExp>;

/** Every kind of key in a store. */
export const keyKinds = {
  record: /^repos\/[^/]+\/g\//,
  ...artifacts,
  marker: /^pools\/\w+\/m\//,
  "fork marker": /^pools\/\w+\/f\//,
  tombstone: /^ended\//,
  "purge time": /^purged\//,
  attachment: /\/l\/\w+\/attachments\//,
  "LFS object": /\/l\/\w+\/files\/..\/\w{64}$/,
  "LFS receipt": /\/l\/\w+\/files\/..\/\w{64}\.\w+$/,
  "LFS fork record": /\/l\/\w+\/forks\//,
  "LFS inheritance": /\/l\/\w+\/from$/,
  "restore without record": /\/l\/\w+\/without-record$/,
  "LFS locks": /\/l\/\w+\/locks\//,
  "LFS upload": /\/l\/\w+\/uploads\//,
  "markers-checked": /^markers-checked$/,
  "cluster-id": /^cluster-id$/,
  "url-secret": /^url-secret$/,
  "copy state": /^copy\//,
  "lease flag": /^leases\//,
  "change mark": /^changed\//,
  checkpoint: /^full-pass\//,
  "address record": /^probe\/nodes\//,
  notice: /^notices\//,
  "revoked token": /^revoked-tokens\//,
};

export type KeyKind = keyof typeof keyKinds;

/** The key itself if it is of no known kind. */
export function kindOf(key: string): string {
  return Object.entries(keyKinds).find(([, pattern]) => pattern.test(key))?.[0] ?? key;
}

export const damages = ["delete", "truncate", "flip"] as const;
export type Damage = (typeof damages)[number];

/** Deletes an object, cuts it in half, or flips a bit in its middle. An empty object gains a byte instead of the flip. */
export async function damage(store: ObjectStore, key: string, how: Damage): Promise<void> {
  const bytes = Buffer.from((await store.get(key, 2 ** 24, neverAborted)) as Uint8Array);
  const middle = bytes.length >> 1;
  if (how === "delete") return await store.delete(key, neverAborted);
  if (how === "truncate") return await store.put(key, bytes.subarray(0, middle), neverAborted);
  const flipped = Buffer.concat([bytes.subarray(0, middle), Buffer.from([(bytes[middle] ?? 0) ^ 1]), bytes.subarray(middle + 1)]);
  await store.put(key, flipped, neverAborted);
}
