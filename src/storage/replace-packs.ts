import { CodedError, randomHex } from "../base/index.ts";
import type { LocalPack } from "../refs/index.ts";
import { uploadFile, uploadPack } from "./artifacts.ts";
import { type ChangeDeps, type ChangeOptions, changeRepository } from "./change-repository.ts";
import type { Artifact, Generation, Pack } from "./generation.ts";
import { artifactNames } from "./generation-artifacts.ts";
import { idByteCount } from "./keys.ts";
import type { Content } from "./successor.ts";
import { together } from "./together.ts";

/** Packs that take the place of others. */
export interface PackReplacement {
  /** The generation whose packs and refs were read. */
  readonly base: Generation;
  readonly replaced: readonly Pack[];
  /** Packs with every object of the replaced ones; with `prunes`, with every object that a ref of `base` reaches. */
  readonly packs: readonly LocalPack[];
  /** Whether objects are dropped that no ref of `base` reaches. Then `replaced` are all packs of `base`. */
  readonly prunes: boolean;
  /** The objects to drop. */
  readonly unreachable?: {
    readonly pack: LocalPack;
    /** Whether a newer generation needs one of them. Then the pack stays, in front of the others. */
    readonly isNeeded: (newest: Generation, signal: AbortSignal) => Promise<boolean>;
  };
  /** Git's commit-graph file for the new packs. Without it, only a merge of packs keeps the old one. */
  readonly commitGraphFile?: string;
  /** Called before the new generation can be read, with the names that it gives to the files. */
  readonly onUploaded?: (content: Pick<Generation, "packs" | "commitGraph">) => Promise<void>;
}

/**
 * Writes a generation in which new packs take the place of others. Undefined if another change got in the way: somebody else has replaced
 * the packs, or, with `prunes` and without `unreachable`, has changed a ref. What was uploaded is collected later.
 */
export async function replacePacks(
  replacement: PackReplacement,
  options: ChangeOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<Generation | undefined> {
  const { base, replaced, prunes, unreachable, commitGraphFile } = replacement;
  if (prunes && replaced.length !== base.packs.length) throw new CodedError("internal", "only a replacement of all packs may prune");
  const scope = { ...base, txid: randomHex(deps.random, idByteCount) };
  const upload = (packs: readonly LocalPack[], limited: AbortSignal) =>
    together(
      packs.map((pack) => (each: AbortSignal) => uploadPack(deps.store, scope, pack, each)),
      limited,
    );
  const packs = await upload(replacement.packs, signal);
  const commitGraph = commitGraphFile === undefined ? undefined : await uploadFile(deps.store, scope, "graph", commitGraphFile, signal);
  await replacement.onUploaded?.({ packs, commitGraph });
  let kept: readonly Pack[] | undefined;
  const change = async (newest: Generation, limited: AbortSignal) => {
    if (!isPossible(newest, replacement)) return undefined;
    // A new pack may hold a commit that reuses an object to drop, although no ref has changed.
    const hasNewPacks = unreachable !== undefined && newest.packs.length > base.packs.length;
    if (!prunes || (hasSameRefs(newest, base) && !hasNewPacks)) return replaceIn(newest, replaced, { packs, commitGraph, prunes });
    if (!unreachable) return undefined;
    if (!(await unreachable.isNeeded(newest, limited))) return replaceIn(newest, replaced, { packs, commitGraph, prunes });
    if (!kept) {
      kept = await upload([unreachable.pack], limited);
      await replacement.onUploaded?.({ packs: kept, commitGraph: undefined });
    }
    return replaceIn(newest, replaced, { packs: [...kept, ...packs], commitGraph, prunes: false });
  };
  const request = { path: base.path, kind: prunes ? "prune" : "compact", life: base, change };
  const { generation, written } = await changeRepository(request, options, deps, signal);
  return written ? generation : undefined;
}

function isPossible(newest: Generation, { base, replaced }: PackReplacement): boolean {
  const present = artifactNames(newest.packs);
  return newest.pruneEpoch === base.pruneEpoch && replaced.every(({ pack }) => present.has(pack.name));
}

/** The new packs stand where the first replaced one stood: what stands in front of a pack with a bitmap is not reachable. */
function replaceIn(
  newest: Generation,
  replaced: readonly Pack[],
  { packs, commitGraph, prunes }: { packs: readonly Pack[]; commitGraph: Artifact | undefined; prunes: boolean },
): Partial<Content> {
  const gone = artifactNames(replaced);
  const at = newest.packs.findIndex(({ pack }) => gone.has(pack.name));
  const left = newest.packs.filter(({ pack }) => !gone.has(pack.name));
  return {
    packs: [...left.slice(0, at), ...packs, ...left.slice(at)],
    // The old commit-graph may name commits that a prune has dropped, or that a new main pack lacks.
    commitGraph: commitGraph ?? (prunes || packs.some(({ bitmap }) => bitmap) ? undefined : newest.commitGraph),
    pruneEpoch: newest.pruneEpoch + (prunes ? 1 : 0),
  };
}

function hasSameRefs(a: Generation, b: Generation): boolean {
  const names = ({ refTables }: Generation) => refTables.map(({ name }) => name).join();
  return names(a) === names(b) && Buffer.compare(a.inlineRefTable, b.inlineRefTable) === 0;
}
