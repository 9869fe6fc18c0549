import { CodedError, type RepositoryName } from "../../../base/index.ts";
import type { Generation, RepositoryStorage } from "../../../storage/index.ts";
import type { ObjectPools } from "../../object-pools.ts";
import type { Attachments } from "./attachments.ts";

interface StoredLink {
  readonly path: string;
  /** A later pool with the same path has no members yet. */
  readonly repoId: string;
}

/** Object pools as bookkeeping: a member records its pool's name and borrows nothing, so deleting a pool cannot harm it. */
export function storedObjectPools(attachments: Attachments, storage: Pick<RepositoryStorage, "newest">): ObjectPools {
  const linkedPool = async (member: Generation, signal: AbortSignal): Promise<Generation | undefined> => {
    const link = (await attachments.get<StoredLink>(member, "object-pool", signal))?.value;
    const pool = link && (await storage.newest(link.path, signal));
    return pool?.repoId === link?.repoId ? pool : undefined;
  };
  return {
    holdObjects: false,
    poolOf: async (member, signal): Promise<RepositoryName | undefined> => {
      const pool = await linkedPool(await attachments.incarnationOf(member, signal), signal);
      return pool && { storageName: member.storageName, relativePath: pool.path };
    },
    link: async (member, pool, signal) => {
      const incarnation = await attachments.incarnationOf(member, signal);
      const { path, repoId } = await attachments.incarnationOf(pool, signal);
      const linked = await linkedPool(incarnation, signal);
      if (!linked) await attachments.put(incarnation, "object-pool", { path, repoId } satisfies StoredLink, signal);
      else if (linked.repoId !== repoId) throw new CodedError("failed_precondition", "the repository is linked to another pool already");
    },
    unlink: async (member, signal) => await attachments.remove(await attachments.incarnationOf(member, signal), "object-pool", signal),
  };
}
