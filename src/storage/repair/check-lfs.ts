import { parseJson } from "../../base/index.ts";
import { digestOfObject, findObject, type ObjectStore, type StoreDeps } from "../../objectstore/index.ts";
import { contentKeyOf, lfsLocksPrefix } from "../lfs/lfs-keys.ts";
import { listReadableLfsObjects } from "../lfs/list-lfs-objects.ts";
import { ifDamaged } from "../records/damage-error.ts";
import type { Generation } from "../records/generation.ts";
import { RecordChain } from "../records/record-chain.ts";
import { checkInheritance } from "./check-inheritance.ts";
import {
  type CheckOptions,
  copiedFromBackup,
  type Findings,
  mergeFindings,
  noFindings,
  notInBackup,
  problem,
  repairable,
} from "./findings.ts";

/** Checks a repository's own and inherited LFS objects, and its locks. Without `content`, finds only lost objects. */
export async function checkLfs(incarnation: Generation, options: CheckOptions, deps: StoreDeps, signal: AbortSignal): Promise<Findings> {
  const inheritance = await checkInheritance(incarnation, options, deps, signal);
  const objects = await checkObjects(incarnation, options, deps.store, signal);
  return mergeFindings([inheritance, objects, await checkLocks(incarnation, options.repair, deps, signal)]);
}

async function checkObjects(incarnation: Generation, options: CheckOptions, store: ObjectStore, signal: AbortSignal): Promise<Findings> {
  const { content, backup } = options;
  const stored = await listReadableLfsObjects(incarnation, store, signal);
  const inBackup = backup && (await listReadableLfsObjects(incarnation, backup.store, signal));
  const found: Findings[] = [];
  const handle = async (oid: string, key: string, damage: string, remedy: string) => {
    const copy = inBackup?.contents.get(oid);
    backup?.expect(copy?.sizeBytes ?? 0);
    const isCopied = copy !== undefined && (await backup?.copy({ key: copy.key, sha256: oid }, key, signal));
    found.push(isCopied ? copiedFromBackup(damage) : problem(`${damage}${backup ? notInBackup : ""}: ${remedy}`));
    return isCopied;
  };
  for (const [oid, receipt] of stored.receipts) {
    const key = contentKeyOf(receipt);
    // The content of a running upload may have arrived after the listing had passed its key.
    if (stored.contents.has(oid) || (await findObject(store, key, signal))) continue;
    const remedy = `push it again with git lfs push --all, or delete ${receipt} from the store to give it up`;
    await handle(oid, key, `LFS object ${oid} is lost`, remedy);
  }
  for (const [oid, { key }] of content ? stored.contents : []) {
    if ((await digestOfObject(store, key, signal)) === oid) continue;
    await handle(oid, key, `LFS object ${oid} is damaged`, `delete ${key} from the store and push the file again`);
  }
  // An object without a receipt was either lost with it, or purged.
  const vanished = [...(inBackup?.receipts ?? [])].filter(([oid]) => !stored.receipts.has(oid) && !stored.contents.has(oid));
  if (vanished.length > 0 && (await backup?.predatesPurge([incarnation.poolId], signal))) {
    const ids =
      vanished
        .slice(0, 3)
        .map(([oid]) => oid)
        .join(", ") + (vanished.length > 3 ? ` and ${vanished.length - 3} more` : "");
    return mergeFindings([
      ...found,
      problem(
        `LFS object ${ids}: purged since the backup, or lost; after a purge, update the backup, else push it again with git lfs push --all`,
      ),
    ]);
  }
  for (const [oid, receipt] of vanished) {
    const damage = `LFS object ${oid} and its receipt are lost`;
    if (await handle(oid, contentKeyOf(receipt), damage, "push it again with git lfs push --all"))
      await store.put(receipt, new Uint8Array(), signal);
  }
  return mergeFindings(found);
}

async function checkLocks(incarnation: Generation, repair: boolean, deps: StoreDeps, signal: AbortSignal): Promise<Findings> {
  const locks = new RecordChain(lfsLocksPrefix(incarnation), deps);
  const n = await locks.newestNumber(signal);
  if (n === 0) return noFindings;
  const newest = await locks.newest(signal).catch(ifDamaged(undefined));
  if (newest && Array.isArray(parseJson(newest.body))) return noFindings;
  return await repairable("the list of LFS locks is damaged", repair, async () =>
    (await locks.appendAfter(n, "[]", signal)) ? "all locks were released; lock the files again" : "replaced by another writer",
  );
}
