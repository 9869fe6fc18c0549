import type { ListedObject } from "../../objectstore/index.ts";
import type { Member } from "../collect/pool-members.ts";
import { forksOfAcceptedKey, parseLfsKey } from "../lfs/lfs-keys.ts";
import type { LfsCopies } from "./store-purge.ts";

/** A purge deletes the copies of its own incarnations, and of those ancestors that have ended, which no other purge could reach. */
export function classifyCopies(
  own: { readonly repoIds: ReadonlySet<string>; readonly ancestors: ReadonlySet<string> },
  oids: readonly string[],
  objects: readonly ListedObject[],
  incarnations: ReadonlyMap<string, Member>,
): LfsCopies {
  const wanted = new Set(oids);
  const present = new Map([...incarnations].flatMap(([repoId, member]) => ("path" in member ? [[repoId, member] as const] : [])));
  const [found, contentKeys, markKeys, holders, strayKeys]: [string[], string[], string[], string[], string[]] = [[], [], [], [], []];
  for (const { key } of objects) {
    const oid = /\/(?:files\/[0-9a-f]{2}|uploads)\/([0-9a-f]{64})/.exec(key)?.[1];
    const { repoId = "", kind } = parseLfsKey(key) ?? {};
    if (oid === undefined || !wanted.has(oid)) continue;
    const isMark = kind === "file" && forksOfAcceptedKey(key) !== undefined;
    const owner = present.get(repoId);
    const hasEnded = incarnations.get(repoId)?.state === "ended";
    if (!isMark) found.push(oid);
    if (own.repoIds.has(repoId) || (own.ancestors.has(repoId) && hasEnded)) (isMark ? markKeys : contentKeys).push(key);
    else if (!isMark) {
      const keepers = owner ? [owner] : [...present.values()].filter(({ ancestors }) => ancestors.includes(repoId));
      for (const { path } of keepers) holders.push(path);
      if (keepers.length === 0) strayKeys.push(key);
    }
  }
  return { found, contentKeys, markKeys, holders, strayKeys };
}
