import type { PackLayer } from "../../refs/index.ts";
import type { Artifact, Pack } from "./generation.ts";
import { parseArtifactName } from "./keys.ts";

/** What a pack held at the last full repack, or that it was added since. */
type PackRole = PackLayer | "unreachable" | "added";

// A label says what an artifact holds. It replaces the first half of the transaction id in the artifact's name, where every version
// accepts and preserves it. Labels only steer maintenance: what a fork or a clone takes over is always verified.

/** The first 8 hex digits of a label. The other 8 are a count. */
const tags = { base: "1abe1001", topics: "1abe1002", internal: "1abe1003", graph: "1abe1004" } as const;
const tagLength = 8;
const labelLength = 16;
const maxCount = 0xffff_ffff;

/** The transaction id for the name of a labelled artifact. */
export function withLabel(txid: string, kind: PackLayer | "graph", count = 0): string {
  const digits = Math.min(count, maxCount).toString(16);
  return tags[kind] + digits.padStart(labelLength - tagLength, "0") + withoutLabel(txid);
}

/** The part of a transaction id that all artifacts of the transaction have in common. */
export function withoutLabel(txid: string): string {
  return txid.slice(labelLength);
}

/** The layer that a pack was written as. Undefined for any other pack, and for all packs of earlier versions. */
export function layerOf({ pack }: Pack): PackLayer | undefined {
  const txid = txidOf(pack);
  return (["base", "topics", "internal"] as const).find((layer) => txid.startsWith(tags[layer]));
}

/** The `objectsFromBase` of the packs for which a commit-graph was written. Undefined for a graph of an earlier version. */
export function coveredObjects(commitGraph: Artifact): number | undefined {
  const txid = txidOf(commitGraph);
  return txid.startsWith(tags.graph) ? Number.parseInt(txid.slice(tagLength, labelLength), 16) : undefined;
}

function txidOf({ name }: Artifact): string {
  return parseArtifactName(name)?.txid ?? "";
}

/** The role of each pack of a generation. The base pack is the first with a bitmap, and the other results of its repack precede it. */
export function packRoles(packs: readonly Pack[]): readonly PackRole[] {
  const base = packs.findIndex(({ bitmap }) => bitmap !== undefined);
  return packs.map((pack, at) => (at > base ? "added" : at === base ? "base" : (layerOf(pack) ?? "unreachable")));
}

/** Those of a generation's packs that have one of these roles. */
export function packsInRoles(packs: readonly Pack[], ...wanted: readonly PackRole[]): readonly Pack[] {
  const roles = packRoles(packs);
  return packs.filter((_, at) => wanted.includes(roles[at] as PackRole));
}

/** The number of objects in the base pack and in the packs added since. It grows with each push until the next full repack. */
export function objectsFromBase(packs: readonly Pack[]): number {
  return packsInRoles(packs, "base", "added").reduce((sum, { objectCount }) => sum + objectCount, 0);
}
