import { type ByteString, CodedError } from "../../base/index.ts";
import type { DeleteRefsRequest__Output } from "../../proto/gen/gitaly/DeleteRefsRequest.ts";
import type { DeleteRefsResponse } from "../../proto/gen/gitaly/DeleteRefsResponse.ts";
import { checkRevision, zeroOid } from "../../refs/index.ts";
import { RefRefused, type RepositoryVersion, type WantedRef, writeRefs } from "../../repository/index.ts";
import { type CallContext, DetailedError, targetRepository } from "../../rpc/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { tryAgain } from "../ref-problem-texts.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** Each ref is compared with each. GitLab sends about ten. */
const maxKeptPrefixes = 256;

/** DeleteRefs: deletes the named refs, or all but those with certain prefixes, at once. No hooks run, and missing refs are no error. */
export function deleteRefs(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: DeleteRefsRequest__Output, call: CallContext): Promise<DeleteRefsResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const refs = request.refs.map((ref) => ref.toString("latin1"));
    const kept = request.exceptWithPrefix.map((prefix) => prefix.toString("latin1"));
    check(refs, kept);
    /** Symbolic refs without a target. They have no value, so that they are none of the refs that can be moved. */
    let leadNowhere: readonly ByteString[] = [];
    const choose = (base: RepositoryVersion) => {
      leadNowhere = [...new Set(refs)].filter((ref) => base.symbolicRefs.has(ref) && !base.refs.get(ref));
      return refs.length > 0 ? named(base, refs) : others(base, kept);
    };
    const repositories = deps.repositories.value;
    const caller = call.caller;
    await writeRefs(repositories, name, choose, call.signal, caller).catch(explain);
    for (const ref of leadNowhere) await repositories.setSymbolicRef(name, ref, undefined, call.signal, caller);
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}

function check(refs: readonly ByteString[], kept: readonly ByteString[]): void {
  const problem =
    refs.length > 0 && kept.length > 0
      ? "ExceptWithPrefix and Refs are mutually exclusive"
      : refs.length === 0 && kept.length === 0
        ? "empty ExceptWithPrefix and Refs"
        : kept.includes("")
          ? "empty prefix for exclusion"
          : refs.includes("")
            ? "empty ref"
            : undefined;
  if (problem !== undefined) throw new CodedError("invalid_argument", problem);
  if (kept.length > maxKeptPrefixes)
    throw new CodedError("limit_exceeded", `ExceptWithPrefix may have at most ${maxKeptPrefixes} prefixes`);
  const invalid = refs.filter((ref) => !isRevision(ref)).map((ref) => Buffer.from(ref, "latin1"));
  if (invalid.length === 0) return;
  const detail = { type: "gitaly.DeleteRefsError", message: { invalidFormat: { refs: invalid } } };
  throw new DetailedError("invalid_argument", "invalid references", detail);
}

function isRevision(ref: ByteString): boolean {
  try {
    checkRevision(ref);
    return true;
  } catch {
    return false;
  }
}

function* named({ refs, objectFormat }: RepositoryVersion, names: readonly ByteString[]): Generator<WantedRef> {
  for (const ref of new Set(names)) {
    // HEAD is no ref that can be deleted.
    if (ref.startsWith("refs/") && refs.get(ref)) yield { ref, newOid: zeroOid(objectFormat), oldOid: undefined };
  }
}

function* others({ refs, objectFormat }: RepositoryVersion, kept: readonly ByteString[]): Generator<WantedRef> {
  for (const { name: ref } of refs.withPrefix("refs/")) {
    if (!kept.some((prefix) => ref.startsWith(prefix))) yield { ref, newOid: zeroOid(objectFormat), oldOid: undefined };
  }
}

function explain(error: unknown): never {
  if (!(error instanceof RefRefused)) throw error;
  if (error.problem !== "locked") throw new CodedError("conflict", tryAgain, error.fields);
  const refs = [Buffer.from(error.update.ref, "latin1")];
  throw new DetailedError("conflict", tryAgain, { type: "gitaly.DeleteRefsError", message: { referencesLocked: { refs } } }, error.fields);
}
