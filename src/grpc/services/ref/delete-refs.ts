import { type ByteString, CodedError, forEachInSlices } from "../../../base/index.ts";
import { checkRevision, zeroOid } from "../../../refs/index.ts";
import { RefRefused, type RepositoryVersion, type WantedRef, writeRefs } from "../../../repository/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { tryAgainMessage } from "../ref-problem-texts.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** Each ref is compared with each. GitLab sends about ten. */
const maxKeptPrefixes = 256;

/**
 * DeleteRefs: atomically deletes the named refs, or all but those with certain prefixes. No hooks run, and missing refs are not an error.
 */
export function deleteRefs(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"DeleteRefs">, call: CallContext): Promise<ResponseOf<"DeleteRefs">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const refs = await byteStrings(request.refs);
    const exceptPrefixes = await byteStrings(request.exceptWithPrefix);
    await check(refs, exceptPrefixes);
    /** Dangling symbolic refs. They have no value, so a ref update cannot delete them. */
    let dangling: readonly ByteString[] = [];
    const choose = (base: RepositoryVersion) => {
      dangling = [...base.symbolicRefs.keys()].filter((ref) => !base.refs.get(ref) && refs.includes(ref));
      return refs.length > 0 ? deletionsOf(base, refs) : deletionsExcept(base, exceptPrefixes);
    };
    const repositories = deps.repositories();
    const caller = call.caller;
    await writeRefs(repositories, name, choose, call.signal, caller).catch(throwGitalyError);
    for (const ref of dangling) await repositories.setSymbolicRef(name, ref, undefined, call.signal, caller);
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}

async function check(refs: readonly ByteString[], exceptPrefixes: readonly ByteString[]): Promise<void> {
  const refuse = (problem: string) => new CodedError("invalid_argument", problem);
  if (refs.length > 0 && exceptPrefixes.length > 0) throw refuse("ExceptWithPrefix and Refs are mutually exclusive");
  if (refs.length === 0 && exceptPrefixes.length === 0) throw refuse("empty ExceptWithPrefix and Refs");
  if (exceptPrefixes.includes("")) throw refuse("empty prefix for exclusion");
  if (refs.includes("")) throw refuse("empty ref");
  if (exceptPrefixes.length > maxKeptPrefixes)
    throw new CodedError("limit_exceeded", `ExceptWithPrefix may have at most ${maxKeptPrefixes} prefixes`);
  const invalid: Buffer[] = [];
  await forEachInSlices(refs, (ref) => {
    if (!isRevision(ref)) invalid.push(Buffer.from(ref, "latin1"));
  });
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

function* deletionsOf({ refs, objectFormat }: RepositoryVersion, names: readonly ByteString[]): Generator<WantedRef | undefined> {
  const seen = new Set<ByteString>();
  for (const ref of names) {
    // HEAD cannot be deleted.
    const isNew = ref.startsWith("refs/") && refs.get(ref) && !seen.has(ref);
    if (isNew) seen.add(ref);
    yield isNew ? { ref, newOid: zeroOid(objectFormat), oldOid: undefined } : undefined;
  }
}

function* deletionsExcept(
  { refs, objectFormat }: RepositoryVersion,
  exceptPrefixes: readonly ByteString[],
): Generator<WantedRef | undefined> {
  for (const { name: ref } of refs.withPrefix("refs/")) {
    yield exceptPrefixes.some((prefix) => ref.startsWith(prefix)) ? undefined : { ref, newOid: zeroOid(objectFormat), oldOid: undefined };
  }
}

function throwGitalyError(error: unknown): never {
  if (!(error instanceof RefRefused)) throw error;
  if (error.problem !== "locked") throw new CodedError("conflict", tryAgainMessage, error.fields);
  const message = { referencesLocked: { refs: [Buffer.from(error.update.ref, "latin1")] } };
  throw new DetailedError("conflict", tryAgainMessage, { type: "gitaly.DeleteRefsError", message }, error.fields);
}
