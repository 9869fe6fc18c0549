import { type Random, randomHex } from "../../base/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import { listPages } from "../../objectstore/index.ts";
import { changeMarksPrefix } from "../records/keys.ts";

/** A node sends no further mark for writes within this time after it sent one. */
export const markCoversMs = 3_600_000;

/** No collector deletes a younger mark. By then the writes that it covers have ended, and the catalog has normally seen it. */
export const markLifeMs = 24 * 3_600_000;

/** What a write changes. */
export interface ChangeScope {
  readonly poolId: string;
  /** The repository whose records change; undefined if only files of the pool do. */
  readonly encodedPath?: string | undefined;
}

/** A stored hint that a pool may hold garbage, and that a row of the catalog may be outdated. No safety rule depends on it. */
export interface ChangeMark extends ChangeScope {
  readonly key: string;
  readonly writtenAtMs: number;
}

const namePattern = /^([0-9a-f]{32})\.[0-9a-f]{16}(?:\.([ph]\..+))?$/;

/** Each mark has a key of its own, so a collector that deletes the marks which it has listed never deletes a later one. */
export async function writeChangeMark(
  { poolId, encodedPath }: ChangeScope,
  { store, random }: { readonly store: ObjectStore; readonly random: Random },
  signal: AbortSignal,
): Promise<void> {
  const suffix = encodedPath === undefined ? "" : `.${encodedPath}`;
  await store.put(`${changeMarksPrefix}${poolId}.${randomHex(random, 8)}${suffix}`, new Uint8Array(), signal);
}

/** All change marks, in no order. */
export async function* listChangeMarks(store: ObjectStore, signal: AbortSignal): AsyncGenerator<ChangeMark> {
  for await (const { objects } of listPages(store, { prefix: changeMarksPrefix }, signal)) {
    for (const { key, lastModifiedMs } of objects) {
      const [, poolId, encodedPath] = namePattern.exec(key.slice(changeMarksPrefix.length)) ?? [];
      if (poolId !== undefined) yield { key, poolId, encodedPath, writtenAtMs: lastModifiedMs };
    }
  }
}
