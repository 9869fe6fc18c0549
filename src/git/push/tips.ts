import type { LocalPack } from "../../refs/index.ts";
import type { VersionView } from "../directories/version-view.ts";
import { Catfile, type GitObject } from "../objects/catfile.ts";
import type { CatfilePool } from "../objects/catfile-pool.ts";
import { PackIndex } from "../objects/pack-index.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import type { ProcessGate } from "../processes/process-gate.ts";

/** Each lookup in a pushed pack reads the disk several times. With more tips than this, a child is cheaper. */
const maxTipsInProcess = 256;
const tipsPerRequest = 1024;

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

/** Looks up the objects that refs are to point at. Missing objects are not in the result. Only new tags or many tips need a child. */
export async function inspectTips(
  view: VersionView,
  pushed: PushedObjects,
  oids: ReadonlySet<string>,
  { gate, pool }: TipsDeps,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, Tip>> {
  const tips = new Map<string, Tip>();
  const inQuarantine: string[] = pushed.pack && oids.size > maxTipsInProcess ? [...oids] : [];
  const elsewhere: string[] = pushed.pack ? [] : [...oids];
  if (pushed.pack && inQuarantine.length === 0) {
    await using index = await PackIndex.open(pushed.pack, view.objectFormat);
    for (const oid of oids) {
      const type = await index.typeOf(oid);
      if (type === "tag") inQuarantine.push(oid);
      else if (type) tips.set(oid, { type, peeledOid: undefined });
      else elsewhere.push(oid);
    }
  }
  if (elsewhere.length > 0) await pool.with(view, signal, (catfile) => lookUpTips(catfile, elsewhere, tips, signal));
  if (inQuarantine.length > 0) {
    // Must not wait for a permit: the connectivity check's child may hold one already.
    await using catfile = await Catfile.start(gate, pushed.directories, signal, { longLived: true });
    await lookUpTips(catfile, inQuarantine, tips, signal);
  }
  return tips;
}

async function lookUpTips(catfile: Catfile, oids: readonly string[], tips: Map<string, Tip>, signal: AbortSignal): Promise<void> {
  for (let from = 0; from < oids.length; from += tipsPerRequest) {
    const found = (await catfile.infos(oids.slice(from, from + tipsPerRequest), signal)).filter((info) => info !== undefined);
    for (const { oid, type } of found) tips.set(oid, { type, peeledOid: undefined });
    const tags = found.filter(({ type }) => type === "tag");
    const peeled = await catfile.infos(
      tags.map(({ oid }) => `${oid}^{}`),
      signal,
    );
    for (const [at, { oid, type }] of tags.entries()) tips.set(oid, { type, peeledOid: peeled[at]?.oid });
  }
}
