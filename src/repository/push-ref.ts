import type { ByteString } from "../base/index.ts";
import { type KnownObjects, type LargeObject, makePack, type NewObject } from "../git/index.ts";
import { isZeroOid, type RefUpdate } from "../refs/index.ts";
import { checkMoved } from "./ref-refused.ts";
import type { RepositoryWrite } from "./repositories.ts";

export interface PushRefOptions {
  /** A pack with more objects that the repository may lack. Default: there are no more. */
  readonly others?: AsyncIterable<Uint8Array> | undefined;
  /** What is known of the objects without checking them. Default: nothing. */
  readonly known?: KnownObjects | undefined;
  /** Whether hooks run, GitLab's among them. Default true. */
  readonly runsHooks?: boolean;
  /** See `PushOptions.isRestricted`. */
  readonly isRestricted?: boolean;
  /** As with `git push -o`. Default: none. */
  readonly pushOptions?: readonly ByteString[];
}

/**
 * Updates a ref on a user's behalf, with the checks, limits and hooks of a push, but HEAD is unchanged and its branch may be deleted.
 * `objects` are those that the repository may lack. Errors: those of `RepositoryWrite.commit`, `HooksRefused`, `RefRefused`,
 * `outcome_unknown`.
 */
export async function pushRef(
  write: RepositoryWrite,
  update: RefUpdate,
  objects: readonly (NewObject | LargeObject)[],
  signal: AbortSignal,
  { others, known, runsHooks = true, isRestricted = false, pushOptions = [] }: PushRefOptions = {},
): Promise<void> {
  const pack = isZeroOid(update.newOid) ? undefined : makePack(objects, write.base.objectFormat, others);
  checkMoved(
    [update],
    await write.push({ updates: [update], pack, pushOptions }, signal, { isPush: false, isRestricted, known, runsHooks }),
  );
}
