import type { ObjectStore } from "../../objectstore/index.ts";
import type { Artifact, Pack } from "../records/generation.ts";
import { withLabel } from "../records/labels.ts";
import { objectsFromBase } from "../records/pack-roles.ts";
import { type UploadScope, uploadFile } from "./artifacts.ts";

/** Uploads a commit-graph with changed-path filters that was written for these packs. */
export function uploadCommitGraph(
  store: ObjectStore,
  scope: UploadScope,
  { file, packs }: { readonly file: string; readonly packs: readonly Pack[] },
  signal: AbortSignal,
): Promise<Artifact> {
  return uploadFile(store, { ...scope, txid: withLabel(scope.txid, "graph", objectsFromBase(packs)) }, "graph", file, signal);
}
