import { CodedError, displayText, toByteString } from "../../../base/index.ts";
import { compileRefPattern, type RefOrder, selectRefs, sortRefs } from "../../../operations/read/index.ts";
import { checkRevision, oidLength, type RefEntry } from "../../../refs/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkPatternSizes } from "./check-patterns.ts";

const orders: ReadonlyMap<string, RefOrder["by"]> = new Map([
  ["", "name"],
  ["refname", "name"],
  ["version:refname", "version"],
  ["v:refname", "version"],
  ["creatordate", "creator"],
  ["authordate", "author"],
  ["committerdate", "committer"],
]);

/** FindRefsByOID: the full names of the refs that point at an object, directly or through an annotated tag. */
export function findRefsByOid(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"FindRefsByOID">, call: CallContext): Promise<ResponseOf<"FindRefsByOID">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    if (request.oid === "") throw new CodedError("invalid_argument", "empty Oid");
    const revision = toByteString(request.oid);
    checkRevision(revision);
    const by = orders.get(request.sortField.replace(/^-/, ""));
    if (!by) throw new CodedError("invalid_argument", "sort_field is not a field by which refs can be sorted");
    const given = request.refPatterns.map(toByteString);
    checkPatternSizes(given, "ref_patterns");
    const patterns = (given.length > 0 ? given : ["refs/tags/", "refs/heads/"]).map((pattern) => compileRefPattern(pattern));

    await using version = await openForRead(deps, name, call);
    const oid = await findOid(version, revision, call.signal);
    const wanted = (ref: RefEntry) => ref.oid === oid || ref.peeled === oid;
    const matching = await selectRefs(version.refs, { patterns, excluded: [], ignoreCase: false, wanted }, call.signal);
    const sorted = await sortRefs(matching, { by, descending: request.sortField.startsWith("-") }, version, call.signal);
    const listed = request.limit === 0 ? sorted : sorted.slice(0, request.limit);
    return { refs: listed.map((ref) => displayText(ref.name)) };
  };
}

async function findOid(version: RepositoryVersion, revision: string, signal: AbortSignal): Promise<string> {
  if (revision.length === oidLength(version.objectFormat) && /^[0-9a-f]+$/.test(revision)) return revision;
  const object = await version.describeObject(revision, {}, signal);
  if (!object) throw new CodedError("invalid_argument", "malformed object name: no object has it");
  return object.oid;
}
