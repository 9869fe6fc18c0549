import { type ByteString, type Caller, forEachInSlices, type RepositoryName } from "../../base/index.ts";
import { isZeroOid, type RefUpdate, zeroOid } from "../../refs/index.ts";
import { checkHistory } from "../check-history.ts";
import { isObjectPool } from "../object-pools.ts";
import type { Repositories } from "../repositories.ts";
import type { RepositoryVersion } from "../repository-version.ts";
import { checkMoved, checkNewName, RefRefused } from "./ref-refused.ts";

/** A ref with the value that it is to have. An id of zeros stands for "no ref". */
export interface WantedRef {
  readonly ref: ByteString;
  readonly newOid: string;
  /** The value that the ref must have. Undefined: any. */
  readonly oldOid: string | undefined;
}

/** The number of lost races after which the write fails. */
const maxRaces = 10;

/**
 * Moves all the refs that `choose` yields, or none, without a push: no hooks run, and the rules for pushes do not apply. `choose` is called
 * again after a lost race. It yields undefined for a ref that it skips, so that a long search can pause. Errors: those of `choose`,
 * `Repositories.write` and `checkMoved`, `limit_exceeded`, `failed_precondition` if an object lacks a part of its history.
 */
export async function writeRefs(
  repositories: Repositories,
  name: RepositoryName,
  choose: (base: RepositoryVersion) => Iterable<WantedRef | undefined>,
  signal: AbortSignal,
  caller: Caller,
): Promise<void> {
  let lastSeen: string | undefined;
  for (let races = 0; ; races++) {
    await using write = await repositories.write(name, signal, caller);
    const commands = await updatesFor(write.base, choose(write.base), signal);
    if (commands.length === 0) return;
    // A pool copies existing refs under longer names.
    if (!isObjectPool(name)) await forEachInSlices(commands, checkNewName);
    const results = await write.commit({ origin: "internal", commands, atomic: true, pack: undefined }, signal);
    if (results.every(({ status }) => status === "ok")) return;
    const seen = commands.map(({ oldOid }) => oldOid).join();
    if (seen === lastSeen || races === maxRaces || results.some(({ status }) => status === "unknown")) return checkMoved(commands, results);
    lastSeen = seen;
  }
}

/** The updates that change something. */
async function updatesFor(base: RepositoryVersion, wanted: Iterable<WantedRef | undefined>, signal: AbortSignal): Promise<RefUpdate[]> {
  const zero = zeroOid(base.objectFormat);
  const updates: RefUpdate[] = [];
  await forEachInSlices(wanted, (one) => {
    if (!one) return;
    const { ref, newOid, oldOid } = one;
    const actualOid = base.refs.get(ref)?.oid ?? zero;
    const update = { ref, oldOid: actualOid, newOid };
    if (oldOid !== undefined && oldOid !== actualOid) {
      throw new RefRefused(isZeroOid(oldOid) ? "exists" : "elsewhere", { ...update, oldOid }, { actualOid });
    }
    if (actualOid !== newOid) updates.push(update);
  });
  const peeled = await peel(base, updates, signal);
  await checkHistory(base, updates, signal);
  return updates.map((update) => {
    const peeledOid = peeled.get(update.newOid);
    return peeledOid === undefined ? update : { ...update, peeledOid };
  });
}

/** Looks up each new object once. Returns the peeled objects of annotated tags. */
async function peel(base: RepositoryVersion, updates: readonly RefUpdate[], signal: AbortSignal): Promise<ReadonlyMap<string, string>> {
  const types = new Map<string, string>();
  const peeled = new Map<string, string>();
  for (const update of updates) {
    const { ref, newOid } = update;
    if (isZeroOid(newOid)) continue;
    const type = types.get(newOid) ?? (await base.describeObject(newOid, {}, signal))?.type;
    if (type === undefined) throw new RefRefused("missing object", update);
    if (type !== "commit" && (base.symbolicRefs.get(ref) ?? ref).startsWith("refs/heads/")) throw new RefRefused("no commit", update);
    if (type === "tag" && !types.has(newOid)) {
      const target = await base.describeObject(`${newOid}^{}`, {}, signal);
      if (target) peeled.set(newOid, target.oid);
    }
    types.set(newOid, type);
  }
  return peeled;
}
