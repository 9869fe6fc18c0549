import { CodedError } from "../../base/index.ts";
import { artifactsOf, type Change, type Generation } from "./generation.ts";
import type { GenerationDraft } from "./generation-codec.ts";

/** The transaction that writes a record. */
export interface Transaction {
  readonly txid: string;
  readonly writer: string;
  readonly writtenAtMs: number;
  readonly change: Change;
}

/** What a transaction may change. */
export type Content = Omit<
  GenerationDraft,
  keyof Transaction | "n" | "parentDigest" | "repoId" | "poolId" | "path" | "lastDrop" | "later" | "holders"
>;

/**
 * The generation after `base`, with the same content except for `changed`. It has the holders of `base`, which its writer must recall.
 * Errors: `failed_precondition` if only a newer version can write it.
 */
export function successor(base: Generation, by: Transaction, changed: Partial<Content> = {}): GenerationDraft {
  if (base.later?.copyable === false) throw needsUpgrade(base);
  const { digest, sameAs: _, ...content } = base;
  const draft = { ...content, ...changed, ...by, n: base.n + 1, parentDigest: digest };
  const retained = new Set(artifactsOf(draft).map(({ name }) => name));
  // Deletion always counts as dropping artifacts: what it replaced may still be read for some time.
  const drops = draft.state !== base.state || artifactsOf(base).some(({ name }) => !retained.has(name));
  return { ...draft, lastDrop: drops ? draft.n : base.lastDrop };
}

/** The error for a write that would drop what a newer version stored. */
export function needsUpgrade({ path }: Generation): CodedError {
  return new CodedError("failed_precondition", "a newer version wrote to this repository; upgrade this node to write to it", {
    relativePath: path,
  });
}
