import { clusterIdKey } from "../../objectstore/index.ts";
import { copyStatePrefix, poolsPrefix, repositoriesPrefix } from "../records/keys.ts";
import { parseRevocationKey } from "../records/revocation-key.ts";
import { transientPrefixes } from "./claim-target.ts";
import { foldersOf, forEachFolder, type Listings, listBoth } from "./listing.ts";
import type { Pass } from "./pass.ts";
import { PoolCopier } from "./pool-copier.ts";
import { RepositoryCopier } from "./repository-copier.ts";
import { surplus, Transfer } from "./transfer.ts";

/** Evidence that the collector relies on. No node deletes it, so the source can only have lost it. */
const permanentPattern = /^(?:ended|purged)\//;

/** Copies the repositories, then the rest of the pools, then all other keys. It holds the keys of a few folders in memory at a time. */
export async function mirrorStore(pass: Pass, signal: AbortSignal): Promise<void> {
  const { deps } = pass;
  const transfer = new Transfer(pass);
  const pools = new PoolCopier(pass, transfer);
  // Listed first and copied last: `markers-checked` vouches for the markers that were written before it.
  const rootObjects = await listBoth(deps, "", signal, "/");
  for (const prefix of [repositoriesPrefix, poolsPrefix]) {
    for await (const _ of foldersOf(deps.source, prefix, signal)) pass.count({ folders: 1 });
  }

  const mirrorFolders = async (prefix: string, mirror: (folder: string, signal: AbortSignal) => Promise<void>) => {
    const counted = async (folder: string, limited: AbortSignal) => {
      await mirror(folder, limited);
      pass.count({ foldersDone: pass.counts.foldersDone < pass.counts.folders ? 1 : 0 });
    };
    await forEachFolder(deps, prefix, counted, signal);
    await mirrorObjects(await listBoth(deps, prefix, signal, "/"), pass, transfer, signal);
  };
  await mirrorFolders(repositoriesPrefix, (folder, limited) => new RepositoryCopier(folder, { pass, transfer, pools }).run(limited));
  await mirrorFolders(poolsPrefix, (folder, limited) => pools.mirror(folder, limited));

  const skipped = [repositoriesPrefix, poolsPrefix, copyStatePrefix, ...transientPrefixes];
  const mirrorOther = async (folder: string, limited: AbortSignal) => {
    if (!skipped.includes(folder)) await mirrorTree(folder, pass, transfer, limited);
  };
  await forEachFolder(deps, "", mirrorOther, signal);
  await mirrorObjects(rootObjects, pass, transfer, signal);
}

/** Mirrors a top-level folder, one subfolder at a time. */
async function mirrorTree(folder: string, pass: Pass, transfer: Transfer, signal: AbortSignal): Promise<void> {
  const { deps } = pass;
  const direct = await listBoth(deps, folder, signal, "/");
  if (holdsStore(direct)) return;
  await mirrorObjects(direct, pass, transfer, signal);
  const mirrorSubfolder = async (subfolder: string, limited: AbortSignal) => {
    const listings = await listBoth(deps, subfolder, limited);
    if (!holdsStore(listings)) await mirrorObjects(listings, pass, transfer, limited);
  };
  await forEachFolder(deps, folder, mirrorSubfolder, signal);
}

async function mirrorObjects(listings: Listings, { options }: Pass, transfer: Transfer, signal: AbortSignal): Promise<void> {
  const outdated = transfer.outdated(listings).filter(({ key }) => key !== clusterIdKey);
  await transfer.copyAll(listings, signal, outdated);
  // No node deletes a revocation this early either.
  const isKept = (key: string) => permanentPattern.test(key) || (parseRevocationKey(key)?.keptUntilMs ?? 0) > options.startedAtMs;
  const deleted = surplus(listings).filter((key) => key !== clusterIdKey && !isKept(key));
  await transfer.deleteAll(deleted, signal);
}

/** Whether another store lies in this folder. It may even be the target, under another URL. */
function holdsStore({ source, target }: Listings): boolean {
  return [...source.keys(), ...target.keys()].some((key) => key.endsWith(`/${clusterIdKey}`));
}
