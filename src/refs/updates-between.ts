import { type ByteString, forEachInSlices } from "../base/index.ts";
import type { RefUpdate } from "./ref-update.ts";

/** The updates that turn one set of refs into another, with the new refs last. Lets the event loop run between slices. */
export async function updatesBetween(
  before: ReadonlyMap<ByteString, string>,
  after: ReadonlyMap<ByteString, string>,
  zero: string,
): Promise<RefUpdate[]> {
  const updates: RefUpdate[] = [];
  await forEachInSlices(before, ([ref, oldOid]) => {
    const newOid = after.get(ref) ?? zero;
    if (newOid !== oldOid) updates.push({ ref, oldOid, newOid });
  });
  await forEachInSlices(after, ([ref, newOid]) => {
    if (!before.has(ref) && newOid !== zero) updates.push({ ref, oldOid: zero, newOid });
  });
  return updates;
}
