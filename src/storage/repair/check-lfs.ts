import { parseJson } from "../../base/index.ts";
import { digestOfObject, findObject, listAll, type ObjectStore, type StoreDeps } from "../../objectstore/index.ts";
import { readInheritance } from "../lfs/inheritance.ts";
import { contentsPrefix, forksOfAcceptedKey, lfsLocksPrefix, lfsObjectKey } from "../lfs/lfs-keys.ts";
import { ifDamaged } from "../records/damage-error.ts";
import type { Generation } from "../records/generation.ts";
import { RecordChain } from "../records/record-chain.ts";
import { checkInheritance } from "./check-inheritance.ts";
import { type Findings, mergeFindings, noFindings, repairable } from "./findings.ts";

/** Checks a repository's own and inherited LFS objects, and its locks. Without `content`, finds only lost objects. */
export async function checkLfs(
  incarnation: Generation,
  { content, repair }: { readonly content: boolean; readonly repair: boolean },
  deps: StoreDeps,
  signal: AbortSignal,
): Promise<Findings> {
  const inheritance = await checkInheritance(incarnation, repair, deps, signal);
  const objects = { problems: await objectProblems(incarnation, content, deps.store, signal), repairs: [] };
  return mergeFindings([inheritance, objects, await checkLocks(incarnation, repair, deps, signal)]);
}

async function objectProblems(
  incarnation: Generation,
  content: boolean,
  store: ObjectStore,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { present, receipts } = await listObjects(incarnation, store, signal);
  const problems: string[] = [];
  for (const [oid, receipt] of receipts) {
    if (present.has(oid)) continue;
    // The content of a running upload may have arrived after the listing had passed its key.
    const key = receipt.slice(0, receipt.lastIndexOf("."));
    if (await findObject(store, key, signal)) continue;
    problems.push(`LFS object ${oid} is lost: push it again with git lfs push --all, or delete ${receipt} from the store to give it up`);
  }
  for (const [oid, key] of content ? present : []) {
    if ((await digestOfObject(store, key, signal)) === oid) continue;
    problems.push(`LFS object ${oid} is damaged: delete ${key} from the store and push the file again`);
  }
  return problems;
}

/** By object id: the key that a download reads, and a receipt which proves that the repository had the object. */
async function listObjects(
  incarnation: Generation,
  store: ObjectStore,
  signal: AbortSignal,
): Promise<{ readonly present: ReadonlyMap<string, string>; readonly receipts: ReadonlyMap<string, string> }> {
  const present = new Map<string, string>();
  const receipts = new Map<string, string>();
  const ancestors = await readInheritance(store, incarnation, signal).catch(ifDamaged([]));
  for (const { repoId, fork } of [{ repoId: incarnation.repoId, fork: Number.POSITIVE_INFINITY }, ...ancestors]) {
    const owner = { poolId: incarnation.poolId, repoId };
    const keys = new Set((await listAll(store, contentsPrefix(owner), signal)).map(({ key }) => key));
    for (const key of keys) {
      const [oid = ""] = key.slice(key.lastIndexOf("/") + 1).split(".");
      const forks = forksOfAcceptedKey(key);
      if (forks === undefined ? repoId !== incarnation.repoId : forks >= fork) continue;
      if (forks !== undefined) receipts.set(oid, key);
      if (!present.has(oid) && keys.has(lfsObjectKey(owner, oid))) present.set(oid, lfsObjectKey(owner, oid));
    }
  }
  return { present, receipts };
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
