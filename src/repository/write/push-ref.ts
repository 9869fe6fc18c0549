import { type LargeObject, makePack, type NewObject } from "../../git/index.ts";
import { isZeroOid, type RefUpdate } from "../../refs/index.ts";
import type { RepositoryWrite } from "../repositories.ts";
import { checkMoved } from "./ref-refused.ts";
import type { WriteRequest } from "./write-request.ts";

export interface PushRefOptions extends Partial<Pick<WriteRequest, "origin" | "known" | "pushOptions">> {
  /** A pack with more objects that the repository may lack. Default: there are no more. */
  readonly others?: AsyncIterable<Uint8Array> | undefined;
}

/**
 * Updates one ref through the pipeline. The default origin is `operation`.
 * `objects` are those that the repository may lack. Errors: those of `RepositoryWrite.commit`, `HooksRefused`, `RefRefused`,
 * `outcome_unknown`.
 */
export async function pushRef(
  write: RepositoryWrite,
  update: RefUpdate,
  objects: readonly (NewObject | LargeObject)[],
  signal: AbortSignal,
  { origin = "operation", others, known, pushOptions }: PushRefOptions = {},
): Promise<void> {
  const pack = isZeroOid(update.newOid) ? undefined : makePack(objects, write.base.objectFormat, others);
  checkMoved([update], await write.push({ origin, commands: [update], atomic: true, pack, known, pushOptions }, signal));
}
