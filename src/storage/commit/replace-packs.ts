import { allOrAbort, CodedError, randomHex } from "../../base/index.ts";
import type { LocalPack } from "../../refs/index.ts";
import { uploadCommitGraph, uploadPack } from "../artifacts/artifacts.ts";
import { type Artifact, artifactNames, type Generation, type Pack } from "../records/generation.ts";
import { idByteCount } from "../records/keys.ts";
import type { Content } from "../records/successor.ts";
import { type ChangeDeps, type ChangeOptions, changeRepository } from "./change-repository.ts";

/** Packs that replace others. */
export interface PackReplacement {
  /** The generation whose packs and refs were read. */
  readonly base: Generation;
  readonly replaced: readonly Pack[];
  /** Packs with every object of the replaced ones; with `prunes`, with every object that a ref of `base` reaches. */
  readonly packs: readonly LocalPack[];
  /** One of `replaced` that stays as it is, behind `packs`, and counts as one of them. */
  readonly unchanged?: Pack | undefined;
  /** Whether objects that are unreachable from the refs of `base` are dropped. Then `replaced` are all packs of `base`. */
  readonly prunes: boolean;
  /** The objects to drop. */
  readonly unreachable?: {
    readonly pack: LocalPack;
    /** Whether a newer generation needs one of them. Then the pack is retained, before the others. */
    readonly isNeeded: (newest: Generation, signal: AbortSignal) => Promise<boolean>;
  };
  /** Git's commit-graph file for the new packs. Without it, only a merge of packs keeps the old one. */
  readonly commitGraphFile?: string;
  /** Called before the new generation can be read, with the names that it gives to the files. */
  readonly onUploaded?: (content: Pick<Generation, "packs" | "commitGraph">) => Promise<void>;
}

/**
 * Writes a generation in which new packs replace others. Undefined on a conflict: another writer has replaced the packs, or, with `prunes`
 * and without `unreachable`, has changed a ref. The uploads are then collected later.
 */
export async function replacePacks(
  replacement: PackReplacement,
  options: ChangeOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<Generation | undefined> {
  const { base, replaced, unchanged, prunes, unreachable, commitGraphFile } = replacement;
  if (prunes && replaced.length !== base.packs.length) throw new CodedError("internal", "only a replacement of all packs may prune");
  const scope = { ...base, txid: randomHex(deps.random, idByteCount) };
  const upload = (packs: readonly LocalPack[], limited: AbortSignal) =>
    allOrAbort(
      packs.map((pack) => (each: AbortSignal) => uploadPack(deps.store, scope, pack, each)),
      limited,
    );
  const uploaded = await upload(replacement.packs, signal);
  const packsIn = (generation: Generation) => [...uploaded, ...generation.packs.filter(({ pack }) => pack.name === unchanged?.pack.name)];
  const commitGraph =
    commitGraphFile === undefined
      ? undefined
      : await uploadCommitGraph(deps.store, scope, { file: commitGraphFile, packs: packsIn(base) }, signal);
  await replacement.onUploaded?.({ packs: uploaded, commitGraph });
  let retained: readonly Pack[] | undefined;
  const change = async (newest: Generation, limited: AbortSignal) => {
    if (!canReplace(newest, replacement)) return undefined;
    // A repair may have dropped auxiliary files of the unchanged pack.
    const packs = packsIn(newest);
    // A new pack may hold a commit that reuses an object to drop, although no ref has changed.
    const hasNewPacks = unreachable !== undefined && newest.packs.length > base.packs.length;
    if (!prunes || (hasSameRefs(newest, base) && !hasNewPacks)) return replaceIn(newest, replaced, { packs, commitGraph, prunes });
    if (!unreachable) return undefined;
    if (!(await unreachable.isNeeded(newest, limited))) return replaceIn(newest, replaced, { packs, commitGraph, prunes });
    if (!retained) {
      retained = await upload([unreachable.pack], limited);
      await replacement.onUploaded?.({ packs: retained, commitGraph: undefined });
    }
    return replaceIn(newest, replaced, { packs: [...retained, ...packs], commitGraph, prunes: false });
  };
  const request = { path: base.path, kind: prunes ? "prune" : "compact", incarnation: base, change };
  const { generation, written } = await changeRepository(request, options, deps, signal);
  return written ? generation : undefined;
}

function canReplace(newest: Generation, { base, replaced }: PackReplacement): boolean {
  const present = artifactNames(newest.packs);
  return newest.pruneEpoch === base.pruneEpoch && replaced.every(({ pack }) => present.has(pack.name));
}

/** The new packs take the position of the first replaced one: their order tells their roles. */
function replaceIn(
  newest: Generation,
  replaced: readonly Pack[],
  { packs, commitGraph, prunes }: { packs: readonly Pack[]; commitGraph: Artifact | undefined; prunes: boolean },
): Partial<Content> {
  const removed = artifactNames(replaced);
  const at = newest.packs.findIndex(({ pack }) => removed.has(pack.name));
  const remaining = newest.packs.filter(({ pack }) => !removed.has(pack.name));
  return {
    packs: [...remaining.slice(0, at), ...packs, ...remaining.slice(at)],
    // The old commit-graph may name commits that a prune has dropped, or that the new layers lack.
    commitGraph: commitGraph ?? (prunes || packs.some(({ bitmap }) => bitmap) ? undefined : newest.commitGraph),
    pruneEpoch: newest.pruneEpoch + (prunes ? 1 : 0),
  };
}

function hasSameRefs(a: Generation, b: Generation): boolean {
  const names = ({ refTables }: Generation) => refTables.map(({ name }) => name).join();
  return names(a) === names(b) && Buffer.compare(a.inlineRefTable, b.inlineRefTable) === 0;
}
