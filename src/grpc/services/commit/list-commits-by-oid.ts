import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { commitGroups } from "./commit-groups.ts";

/** ListCommitsByOid: the commits with these ids, in their order. Those that are missing are left out. */
export function listCommitsByOid(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"ListCommitsByOid">, call: CallContext): AsyncGenerator<ResponseOf<"ListCommitsByOid">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const oids = await byteStrings(request.oid.filter(Boolean), checkRevision);
    await using version = await openForRead(deps, name, call);
    for await (const commits of commitGroups(version, [oids], call.signal)) yield { commits };
  };
}
