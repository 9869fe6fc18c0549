import type { PackLayer } from "../../refs/index.ts";
import type { Pack } from "./generation.ts";
import { layerOf } from "./labels.ts";

/** What a pack held at the last full repack, or that it was added since. */
export type PackRole = PackLayer | "unreachable" | "added";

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
