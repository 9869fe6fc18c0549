import { CodedError, startDeadline } from "../../../base/index.ts";
import { isZeroOid } from "../../../refs/index.ts";
import { fetchRemote as fetchInto } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { programCallerOf } from "../caller-of.ts";
import { remoteOf, withoutNotFound } from "../remote/remote-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

const namedRefspecs: ReadonlyMap<string, string> = new Map([
  ["all_refs", "refs/*:refs/*"],
  ["heads", "refs/heads/*:refs/heads/*"],
  ["tags", "refs/tags/*:refs/tags/*"],
]);

/** FetchRemote: updates refs from a remote repository. No hooks run. */
export function fetchRemote(deps: Pick<ServicesDeps, "repositories" | "openRemote" | "clock" | "storageNames">) {
  return async (request: RequestOf<"FetchRemote">, call: CallContext): Promise<ResponseOf<"FetchRemote">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const { remoteParams, force, noPrune, noTags, timeout } = request;
    if (!remoteParams) throw new CodedError("invalid_argument", "missing remote params");
    if (remoteParams.url === "") throw new CodedError("invalid_argument", "blank or empty remote URL");
    const refmaps = remoteParams.mirrorRefmaps.length > 0 ? remoteParams.mirrorRefmaps : ["all_refs"];
    const options = { refspecs: refmaps.map((refmap) => namedRefspecs.get(refmap) ?? refmap), force, prune: !noPrune, tags: !noTags };
    using deadline = timeout > 0 ? startDeadline(deps.clock, timeout * 1000, call.signal) : undefined;
    const target = {
      repositories: deps.repositories(),
      openRemote: deps.openRemote,
      name,
      caller: programCallerOf(call, request.repository),
    };
    const updates = await withoutNotFound(fetchInto(target, remoteOf(remoteParams, request), options, deadline?.signal ?? call.signal));
    await new CallerConsistency(deps, call).changed(name);
    // As in Gitaly, deletions count as no change.
    const changed = updates.filter(({ newOid }) => !isZeroOid(newOid));
    return {
      repoChanged: changed.length > 0,
      tagsChanged: !request.checkTagsChanged || changed.some(({ ref }) => ref.startsWith("refs/tags/")),
    };
  };
}
