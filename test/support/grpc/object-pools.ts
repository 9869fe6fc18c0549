import { createHash } from "node:crypto";
import type { GitalyCaller, RepositoryMessage } from "./gitaly-scene.ts";

/** A pool for a repository, with a name as Rails makes it. */
export function poolFor({ relativePath }: RepositoryMessage): { readonly repository: RepositoryMessage } {
  const hash = createHash("sha256").update(relativePath).digest("hex");
  return { repository: { storageName: "default", relativePath: `@pools/${hash.slice(0, 2)}/${hash.slice(2, 4)}/${hash}.git` } };
}

/** The calls of ObjectPoolService on one node. */
export function poolCalls(node: GitalyCaller) {
  const call = (name: string, request: object) => node.call(`gitaly.ObjectPoolService/${name}`, request);
  return {
    call,
    codeOf: async (name: string, request: object) => (await node.failure(`gitaly.ObjectPoolService/${name}`, request)).code,
    poolOf: async (repository: object) => (await call("GetObjectPool", { repository })).objectPool?.repository.relativePath,
    /** Creates a pool from a repository and links the repository to it. */
    pooled: async (repository: RepositoryMessage) => {
      const objectPool = poolFor(repository);
      await call("CreateObjectPool", { objectPool, origin: repository });
      await call("LinkRepositoryToObjectPool", { objectPool, repository });
      return objectPool;
    },
  };
}
