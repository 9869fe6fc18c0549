import { CodedError, forEachInSlices, type RepositoryName } from "../../../base/index.ts";
import { missingHistory } from "../../../operations/write/index.ts";
import { zeroOid } from "../../../refs/index.ts";
import { type Repositories, type RepositoryVersion, type WantedRef, writeRefs } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkPoolFor, poolName } from "./pool-name.ts";

/** FetchIntoObjectPool: mirrors the refs of the origin below `refs/remotes/origin/`. In a cluster the pool stays empty. */
export function fetchIntoObjectPool(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"FetchIntoObjectPool">, call: CallContext): Promise<ResponseOf<"FetchIntoObjectPool">> => {
    if (!request.origin) throw new CodedError("invalid_argument", "origin is empty");
    const pool = poolName(request.objectPool, deps.storageNames);
    const origin = targetRepository(request.origin, deps.storageNames);
    const repositories = deps.repositories();
    await checkPoolFor(repositories, pool, origin, call.signal);
    if (repositories.objectPools.holdObjects) await mirror(repositories, origin, pool, call);
    return {};
  };
}

const mirrorPrefix = "refs/remotes/origin/";

async function mirror(repositories: Repositories, origin: RepositoryName, pool: RepositoryName, call: CallContext): Promise<void> {
  const { signal } = call;
  const caller = call.caller;
  await using source = await repositories.open(origin, signal);
  const wanted = new Map<string, string>();
  await forEachInSlices(
    source.refs.withPrefix("refs/"),
    ({ name, oid }) => void wanted.set(mirrorPrefix + name.slice("refs/".length), oid),
  );
  {
    await using write = await repositories.write(pool, signal, caller);
    const tips: string[] = [];
    await forEachInSlices(wanted, ([ref, oid]) => {
      if (write.base.refs.get(ref)?.oid !== oid) tips.push(oid);
    });
    if (tips.length > 0) await write.keep(missingHistory(source, write.base, tips, new Set(), signal), signal);
  }
  // Deletions come first, because a deleted ref may conflict with a new one. Their objects stay: pools are never pruned.
  function* deletions({ refs, objectFormat }: RepositoryVersion): Generator<WantedRef | undefined> {
    for (const { name: ref } of refs.withPrefix(mirrorPrefix))
      yield wanted.has(ref) ? undefined : { ref, newOid: zeroOid(objectFormat), oldOid: undefined };
  }
  function* updates(): Generator<WantedRef> {
    for (const [ref, newOid] of wanted) yield { ref, newOid, oldOid: undefined };
  }
  await writeRefs(repositories, pool, deletions, signal, caller);
  await writeRefs(repositories, pool, updates, signal, caller);
}
