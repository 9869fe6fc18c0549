import { emptyPack, maxPushChanges } from "../git/index.ts";
import type { ObjectFormat, RefUpdate } from "../refs/index.ts";

export interface RefBatch {
  readonly updates: readonly RefUpdate[];
  readonly pack: AsyncIterable<Uint8Array>;
}

/** Splits more updates than one transaction takes. The first batch has the objects of all, so they are checked before any ref moves. */
export function* refBatches({ updates, pack }: RefBatch, objectFormat: ObjectFormat): Generator<RefBatch> {
  const noObjects = async function* (): AsyncGenerator<Uint8Array> {
    yield emptyPack(objectFormat);
  };
  for (let at = 0; at < updates.length; at += maxPushChanges) {
    yield { updates: updates.slice(at, at + maxPushChanges), pack: at === 0 ? pack : noObjects() };
  }
}
