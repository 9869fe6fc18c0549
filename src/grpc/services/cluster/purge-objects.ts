import { CodedError } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

const maxObjects = 1000;

/** PurgeObjects: removes unreachable objects from the store and from every node's cache. */
export function purgeObjects(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"PurgeObjects">, call: CallContext): Promise<ResponseOf<"PurgeObjects">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const { objects, lfsObjects } = request;
    const count = objects.length + lfsObjects.length;
    if (count < 1 || count > maxObjects) throw new CodedError("invalid_argument", `a purge takes 1 to ${maxObjects} objects`, { count });
    if (!objects.every((oid) => /^[0-9a-f]{40}(?:[0-9a-f]{24})?$/.test(oid)) || !lfsObjects.every((oid) => /^[0-9a-f]{64}$/.test(oid))) {
      throw new CodedError("invalid_argument", "objects must be given by their full id, in lower-case hex");
    }
    const result = await generationsOf(deps).purge(name, { objects, lfsObjects }, call.signal, call.caller);
    return {
      deletedFiles: result.deletedFiles,
      notFound: [...result.notFound],
      holders: [...result.holders],
      problems: [...result.problems],
      ...(result.keptBy === undefined ? {} : { keptBy: result.keptBy }),
    };
  };
}
