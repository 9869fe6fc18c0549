import { nextSlice, Slices } from "../../base/index.ts";
import type { LocalPack } from "../../refs/index.ts";
import type { GitObject } from "../git.ts";
import { Catfile } from "../objects/catfile.ts";
import type { CatfilePool } from "../objects/catfile-pool.ts";
import { PackIndex } from "../objects/pack-index.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import type { ProcessGate } from "../processes/process-gate.ts";
import type { RepositoryView } from "../repository-view.ts";

/** The object that a ref is to point at. */
export interface Tip {
  readonly type: GitObject["type"];
  /** The peeled object of an annotated tag. */
  readonly peeledOid: string | undefined;
}

export interface TipsDeps {
  readonly gate: ProcessGate;
  readonly pool: CatfilePool;
}

export interface PushedObjects {
  /** The quarantine, with the repository as its alternate. */
  readonly directories: GitDirectories;
  readonly pack: LocalPack | undefined;
}

/** Looks up the objects that refs are to point at. Missing objects are not in the result. Only new annotated tags need a child. */
export async function inspectTips(
  view: RepositoryView,
  pushed: PushedObjects,
  oids: ReadonlySet<string>,
  { gate, pool }: TipsDeps,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, Tip>> {
  const tips = new Map<string, Tip>();
  const newTags: string[] = [];
  const elsewhere: string[] = pushed.pack ? [] : [...oids];
  if (pushed.pack) {
    await using index = await PackIndex.open(pushed.pack, view.objectFormat);
    const slices = new Slices();
    for (const oid of oids) {
      if (slices.isOver(8)) await nextSlice();
      const type = await index.typeOf(oid);
      if (type === "tag") newTags.push(oid);
      else if (type) tips.set(oid, { type, peeledOid: undefined });
      else elsewhere.push(oid);
    }
  }
  if (elsewhere.length > 0) await pool.with(view, signal, (catfile) => lookUpTips(catfile, elsewhere, tips, signal));
  if (newTags.length > 0) {
    // Must not wait for a permit: the connectivity check's child may hold one already.
    await using catfile = await Catfile.start(gate, pushed.directories, signal, { longLived: true });
    await lookUpTips(catfile, newTags, tips, signal);
  }
  return tips;
}

async function lookUpTips(catfile: Catfile, oids: readonly string[], tips: Map<string, Tip>, signal: AbortSignal): Promise<void> {
  for (const oid of oids) {
    const info = await catfile.info(oid, signal);
    if (!info) continue;
    const peeled = info.type === "tag" ? await catfile.info(`${oid}^{}`, signal) : undefined;
    tips.set(oid, { type: info.type, peeledOid: peeled?.oid });
  }
}
