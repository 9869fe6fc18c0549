import { randomHex } from "../../base/index.ts";
import { uploadCommitGraph } from "../artifacts/artifacts.ts";
import type { Artifact, Generation } from "../records/generation.ts";
import { idByteCount } from "../records/keys.ts";
import { type ChangeDeps, type ChangeOptions, changeRepository } from "./change-repository.ts";

/** A commit-graph that replaces a repository's current one, if any. */
export interface CommitGraphReplacement {
  /** The generation whose packs have all commits of the graph. */
  readonly base: Generation;
  readonly file: string;
  /** Called before the new generation can be read, with the name that it gives to the file. */
  readonly onUploaded: (commitGraph: Artifact) => Promise<unknown>;
}

/** Writes a generation with a new commit-graph. Undefined on a conflict: another writer has replaced the graph, or has pruned. */
export async function replaceCommitGraph(
  { base, file, onUploaded }: CommitGraphReplacement,
  options: ChangeOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<Generation | undefined> {
  const scope = { ...base, txid: randomHex(deps.random, idByteCount) };
  const commitGraph = await uploadCommitGraph(deps.store, scope, { file, packs: base.packs }, signal);
  await onUploaded(commitGraph);
  const change = (newest: Generation) =>
    newest.pruneEpoch === base.pruneEpoch && newest.commitGraph?.name === base.commitGraph?.name ? { commitGraph } : undefined;
  const request = { path: base.path, kind: "compact", incarnation: base, change };
  const { generation, written } = await changeRepository(request, options, deps, signal);
  return written ? generation : undefined;
}
