import { type ByteString, type Caller, CodedError, type RepositoryName } from "../../base/index.ts";
import { isZeroOid, type RefUpdate, zeroOid } from "../../refs/index.ts";
import { checkHistory } from "../check-history.ts";
import type { Repositories } from "../repositories.ts";
import type { RepositoryVersion } from "../repository-version.ts";
import { checkMoved, checkNewName } from "./ref-refused.ts";

/** A new value for one ref, outside a push. Revisions of zeros stand for "no ref". */
export interface WriteRefOptions {
  readonly ref: ByteString;
  readonly newRevision: ByteString;
  /** The value that the ref must have. Undefined: any. */
  readonly oldRevision: ByteString | undefined;
}

/** The number of lost races after which the write fails. */
const maxRaces = 10;

/**
 * Moves a ref without a push: no hooks run, and the rules for pushes do not apply. Errors: those of `Repositories.write`,
 * `invalid_argument`, `not_found` with the field `revision` if the repository has no such object, `failed_precondition` if that lacks a
 * part of its history or the branch is protected, `conflict` if the ref has another value than the caller names or is locked, `outcome_unknown`.
 */
export async function writeRef(
  repositories: Repositories,
  name: RepositoryName,
  options: WriteRefOptions,
  signal: AbortSignal,
  caller: Caller,
): Promise<void> {
  let lastOldOid: string | undefined;
  for (let races = 0; ; races++) {
    await using write = await repositories.write(name, signal, caller);
    const update = await updateFor(write.base, options, signal);
    if (isZeroOid(update.oldOid) && isZeroOid(update.newOid)) return;
    checkNewName(update);
    const [result] = await write.commit({ origin: "internal", commands: [update], atomic: true, pack: undefined }, signal);
    if (result?.status === "ok") return;
    const fields = { ref: options.ref, reason: result?.reason };
    if (result?.status !== "rejected") throw new CodedError("outcome_unknown", "the ref may or may not have moved", fields);
    if (result.problem === "forbidden") checkMoved([update], [result]);
    // Without an expected old value, a lost race is retried.
    const lostRace = options.oldRevision === undefined && update.oldOid !== lastOldOid;
    if (!lostRace || races === maxRaces) throw new CodedError("conflict", `the ref cannot be written: ${result.reason}`, fields);
    lastOldOid = update.oldOid;
  }
}

async function updateFor(base: RepositoryVersion, options: WriteRefOptions, signal: AbortSignal): Promise<RefUpdate> {
  const { ref, newRevision, oldRevision } = options;
  const zero = zeroOid(base.objectFormat);
  const find = async (revision: ByteString, role: "new" | "old") => {
    if (revision === zero) return { oid: zero, type: undefined };
    const object = await base.describeObject(revision, {}, signal);
    if (!object) throw new CodedError("not_found", `resolving ${role} revision: reference not found`, { revision });
    return object;
  };
  const { oid: newOid, type } = await find(newRevision, "new");
  const oldOid = oldRevision === undefined ? (base.refs.get(ref)?.oid ?? zero) : (await find(oldRevision, "old")).oid;
  if (newOid !== zero) await checkHistory(base, [{ newOid, oldOid }], signal);
  const peeled = type === "tag" ? await base.describeObject(`${newOid}^{}`, {}, signal) : undefined;
  return { ref, oldOid, newOid, ...(peeled && { peeledOid: peeled.oid }) };
}
