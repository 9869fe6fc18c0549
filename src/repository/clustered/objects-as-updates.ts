import { allIds } from "../../git/index.ts";
import { type ObjectFormat, type RefUpdate, zeroOid } from "../../refs/index.ts";

/** A synthetic ref for each object of a pack index, so that a connectivity check covers unreachable objects. */
export async function objectsAsUpdates(indexFile: string, format: ObjectFormat): Promise<readonly RefUpdate[]> {
  return [...(await allIds(indexFile, format))].map((oid) => ({ ref: `refs/objects/${oid}`, oldOid: zeroOid(format), newOid: oid }));
}
