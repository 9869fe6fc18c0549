import { randomHex } from "../../base/index.ts";
import { newestToMerge } from "../artifacts/store-refs.ts";
import { mergeAbove } from "../artifacts/table-merge.ts";
import type { Artifact, Generation } from "../records/generation.ts";
import { idByteCount } from "../records/keys.ts";
import type { Content } from "../records/successor.ts";
import { type ChangeDeps, type ChangeOptions, changeRepository } from "./change-repository.ts";
import { commitBlocker, type Incarnation } from "./commit-blocker.ts";

interface Merge {
  /** The incarnation and the epoch under which the merged table was uploaded. */
  readonly incarnation: Incarnation;
  readonly replaced: readonly Artifact[];
  /** Undefined if no ref is left. */
  readonly merged: Artifact | undefined;
}

/** Merges stored ref tables if a repository has too many. Returns whether it did. */
export async function mergeStoredRefTables(path: string, options: ChangeOptions, deps: ChangeDeps, signal: AbortSignal): Promise<boolean> {
  let merge: Merge | undefined;
  const change = async (base: Generation, limited: AbortSignal) => {
    merge ??= await mergeNewest(base, deps, limited);
    return merge && replaceIn(base, merge);
  };
  return (await changeRepository({ path, kind: "compact refs", change }, options, deps, signal)).written;
}

async function mergeNewest(base: Generation, { random, refTables }: ChangeDeps, signal: AbortSignal): Promise<Merge | undefined> {
  const count = newestToMerge(base.refTables.map(({ sizeBytes }) => sizeBytes));
  if (count < 2) return undefined;
  using refs = await refTables.hold(base, signal);
  const stored = refs.stack.older;
  if (!stored) return undefined;
  const scope = { ...base, txid: randomHex(random, idByteCount) };
  const merged = await refTables.upload(scope, mergeAbove(stored, base.refTables.length - count), signal);
  return { incarnation: base, replaced: base.refTables.slice(-count), merged };
}

/** Undefined if the tables are no longer adjacent, or if the merged one may be collected. */
function replaceIn(base: Generation, { incarnation, replaced, merged }: Merge): Partial<Content> | undefined {
  if (commitBlocker(incarnation, base)) return undefined;
  const at = base.refTables.findIndex(({ name }) => name === replaced[0]?.name);
  const isPresent = at !== -1 && replaced.every(({ name }, i) => base.refTables[at + i]?.name === name);
  if (!isPresent) return undefined;
  return { refTables: [...base.refTables.slice(0, at), ...(merged ? [merged] : []), ...base.refTables.slice(at + replaced.length)] };
}
