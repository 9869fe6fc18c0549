import { forEachInSlices } from "../../base/index.ts";
import type { RefUpdate, Rejection } from "../../refs/index.ts";
import type { VersionView } from "../directories/version-view.ts";
import type { Connectivity } from "./connectivity.ts";
import { inspectTips, type PushedObjects, type TipsDeps } from "./tips.ts";

/** Problems with the new targets of ref updates. All other updates are valid. */
export interface Examined<T> {
  /** Objects that exist but that the ref must not point at, each with the reason. */
  readonly unfit: ReadonlyMap<T, Rejection>;
  /** Updates that need an object which neither the repository nor the push has. */
  readonly lacking: readonly T[];
  /** The peeled object of each annotated tag. */
  readonly peeled: ReadonlyMap<string, string>;
  /** The trees that refs are to point at directly. */
  readonly trees: readonly string[];
}

/** Examines the objects of updates that delete nothing. Without `connectivity`, whatever exists is known to be connected. */
export async function examineObjects<T extends RefUpdate>(
  view: VersionView,
  pushed: PushedObjects & { readonly connectivity: Connectivity | undefined },
  updates: readonly T[],
  deps: TipsDeps,
  signal: AbortSignal,
): Promise<Examined<T>> {
  const unfit = new Map<T, Rejection>();
  const peeled = new Map<string, string>();
  const lacking: T[] = [];
  const left: T[] = [];
  const trees = new Set<string>();
  const oids = new Set<string>();
  await forEachInSlices(updates, ({ newOid }) => void oids.add(newOid));
  const tips = await inspectTips(view, pushed, oids, deps, signal);
  await forEachInSlices(updates, (update) => {
    const tip = tips.get(update.newOid);
    if (!tip) lacking.push(update);
    else if ((view.symbolicRefs.get(update.ref) ?? update.ref).startsWith("refs/heads/") && tip.type !== "commit")
      unfit.set(update, { problem: "no commit", reason: "a branch must point at a commit" });
    else {
      left.push(update);
      if (tip.peeledOid !== undefined) peeled.set(update.newOid, tip.peeledOid);
      if (tip.type === "tree") trees.add(update.newOid);
    }
  });
  const disconnected = new Set(await pushed.connectivity?.disconnected(view, left, signal));
  if (disconnected.size > 0) for (const update of left) if (disconnected.has(update.ref)) lacking.push(update);
  return { unfit, lacking, peeled, trees: [...trees] };
}
