import { sameBytes } from "../../base/index.ts";
import type { ListedObject } from "../../objectstore/index.ts";
import { contentKeyOf, forksOfAcceptedKey, forksPrefix, lfsLocksPrefix, type PoolIncarnation, parseLfsKey } from "../lfs/lfs-keys.ts";
import { isEmptiedChainRecord, maxChainRecordBytes, nextChainKey } from "../records/record-chain.ts";
import { forEachParallel, type Listings, listBoth } from "./listing.ts";
import type { Pass } from "./pass.ts";
import type { Transfer } from "./transfer.ts";

/**
 * Copies the outdated objects among one incarnation's LFS keys. A listing is no snapshot, so whatever a listed object depends on is looked
 * up again.
 */
export async function copyLfsKeys(
  incarnation: PoolIncarnation,
  outdated: readonly ListedObject[],
  listings: Listings,
  { pass, transfer }: { readonly pass: Pass; readonly transfer: Transfer },
  signal: AbortSignal,
): Promise<void> {
  const isReceipt = ({ key }: ListedObject) => forksOfAcceptedKey(key) !== undefined;
  const receipts = outdated.filter(isReceipt);
  const newestLocks = newestOf(listings, lfsLocksPrefix(incarnation));
  if (newestLocks && outdated.includes(newestLocks)) await copyNewestLocks(newestLocks.key, pass, transfer, signal);

  const stored = new Set<string>();
  const copy = async (object: Pick<ListedObject, "key" | "sizeBytes">, limited: AbortSignal) => {
    if ((await transfer.copy(object, listings.target.get(object.key), limited)) === "present") stored.add(object.key);
  };
  const others = outdated.filter((object) => !isReceipt(object) && object !== newestLocks);
  await forEachParallel(others, copy, signal);
  if (receipts.length === 0) return;

  // A receipt counts forks. If the target knew fewer, its next fork would not inherit the object.
  await transfer.copyAll(await listBoth(pass.deps, forksPrefix(incarnation), signal), signal);
  const copyReceipt = async (receipt: ListedObject, limited: AbortSignal) => {
    const key = contentKeyOf(receipt.key);
    const hasContent = () => listings.target.has(key) || stored.has(key);
    if (!hasContent() && !listings.source.has(key)) await copy({ key, sizeBytes: Number.POSITIVE_INFINITY }, limited);
    if (hasContent()) await copy(receipt, limited);
    // A purge deletes the receipt first.
    else if (!listings.source.has(key) && (await pass.deps.source.get(receipt.key, 1024, limited))) pass.reportDamage(key, "it is lost");
  };
  await forEachParallel(receipts, copyReceipt, signal);
}

function newestOf({ source }: Listings, prefix: string): ListedObject | undefined {
  let newest: ListedObject | undefined;
  for (const object of source.values()) {
    if (object.key.startsWith(prefix) && parseLfsKey(object.key)?.kind === "lock" && (!newest || object.key < newest.key)) newest = object;
  }
  return newest;
}

/** A writer empties a record once it has written the next. The target's newest record must never be an emptied one. */
async function copyNewestLocks(key: string, pass: Pass, transfer: Transfer, signal: AbortSignal): Promise<void> {
  const { source, target } = pass.deps;
  const bytes = await source.get(key, maxChainRecordBytes, signal);
  if (!bytes) return;
  if (isEmptiedChainRecord(bytes)) await copyNewestLocks(nextChainKey(key), pass, transfer, signal);
  const existing = await target.get(key, maxChainRecordBytes, signal);
  if (!existing || !sameBytes(existing, bytes)) await transfer.put(key, bytes, signal);
}
