import { type ByteString, CodedError, displayText } from "../../../base/index.ts";
import { compileRefPattern, selectRefs } from "../../../operations/read/index.ts";
import { type RefUpdate, zeroOid } from "../../../refs/index.ts";
import { type PushRefOptions, pushRef, RefRefused, type RepositoryVersion, type RepositoryWrite } from "../../../repository/index.ts";
import { findCommit } from "../find-commit.ts";
import { quoted } from "../quoted.ts";
import { expectedOldOid } from "./expected-old-oid.ts";

/** The commit that a revision names. Errors: `invalid_argument` with the text `problem`. */
export async function findSource(base: RepositoryVersion, revision: ByteString, problem: string, signal: AbortSignal): Promise<string> {
  const oid = await findCommit(base, revision, signal);
  if (oid === undefined) throw new CodedError("invalid_argument", problem);
  return oid;
}

/**
 * The old value for an update of a ref that need not exist: the one that the caller expects, else the current one. Errors:
 * `invalid_argument`.
 */
export async function targetOldOid(base: RepositoryVersion, ref: ByteString, expected: string, signal: AbortSignal): Promise<string> {
  const expectedOid = await expectedOldOid(base, expected, signal, { mayBeZero: true });
  return expectedOid ?? base.refs.get(ref)?.oid ?? zeroOid(base.objectFormat);
}

/** Errors: `failed_precondition` if `ref` is symbolic, `invalid_argument` if it matches another ref, as a glob or as a directory prefix. */
export async function checkTargetRef(base: RepositoryVersion, ref: ByteString, signal: AbortSignal): Promise<void> {
  if (base.symbolicRefs.has(ref)) {
    throw new CodedError("failed_precondition", `target reference is symbolic: ${quoted(ref)}`);
  }
  const selection = { patterns: [compileRefPattern(ref)], excluded: [], ignoreCase: false };
  const [other] = (await selectRefs(base.refs, selection, signal)).filter(({ name }) => name !== ref);
  if (!other) return;
  const conflict = `conflicts with ${quoted(other.name)}`;
  throw new CodedError("invalid_argument", `target reference is ambiguous: reference is ambiguous: ${conflict}`);
}

/**
 * Updates an internal ref, without running hooks. Errors: `failed_precondition` if the update is rejected; `could` is the message's first
 * word.
 */
export async function moveTargetRef(
  write: RepositoryWrite,
  update: RefUpdate,
  objects: PushRefOptions,
  could: "Could" | "could",
  signal: AbortSignal,
): Promise<void> {
  await pushRef(write, update, [], signal, { ...objects, origin: "internal" }).catch((error: unknown) => {
    if (!(error instanceof RefRefused)) throw error;
    throw new CodedError(
      "failed_precondition",
      `${could} not update ${displayText(update.ref)}. Please refresh and try again`,
      error.fields,
    );
  });
}
