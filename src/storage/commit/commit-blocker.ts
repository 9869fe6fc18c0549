import { CodedError } from "../../base/index.ts";
import type { Generation } from "../records/generation.ts";

/** By how many collection epochs a transaction's uploads may predate the generation that references them. */
export const gcEpochSlack = 1;

/** The incarnation of a repository that a transaction writes to, and the epoch in its uploads' names. */
export type Incarnation = Pick<Generation, "repoId" | "gcEpoch">;

/** Why a transaction can never be committed on `base`. This is final: a repository never gets an old id back, and epochs only grow. */
export function commitBlocker(own: Incarnation, { path, state, repoId, gcEpoch }: Generation): CodedError | undefined {
  if (state !== "live" || repoId !== own.repoId) {
    return new CodedError("repository_not_found", "the repository was removed meanwhile", { relativePath: path });
  }
  if (gcEpoch - own.gcEpoch > gcEpochSlack) {
    return new CodedError("conflict", "the change took so long that its uploads may be collected; try again", { relativePath: path });
  }
  return undefined;
}
