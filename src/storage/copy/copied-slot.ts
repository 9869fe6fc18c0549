import { CodedError } from "../../base/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import { digestOfBytes, type Generation } from "../records/generation.ts";
import { decodeGeneration, maxSlotBytes } from "../records/generation-codec.ts";
import { encodeRepositoryPath, generationsPrefix, slotKey, slotOfKey } from "../records/keys.ts";

/** The content of a slot. */
export interface SlotContent {
  readonly key: string;
  readonly n: number;
  readonly bytes: Uint8Array;
  readonly digest: string;
  /** Undefined for a damaged record or a placeholder. */
  readonly generation: Generation | undefined;
}

/** Reads a slot without knowing the repository's path. Errors: `store_unavailable`; `failed_precondition` for a newer version's record. */
export async function readSlot(store: ObjectStore, encodedPath: string, n: number, signal: AbortSignal): Promise<SlotContent | undefined> {
  const key = slotKey(encodedPath, n);
  const bytes = await store.get(key, maxSlotBytes, signal);
  return bytes && { key, n, bytes, digest: digestOfBytes(bytes), generation: decode(bytes, encodedPath, n) };
}

/** The newest slot, as the store lists it. */
export async function listNewestSlot(store: ObjectStore, encodedPath: string, signal: AbortSignal) {
  const [object] = (await store.list({ prefix: generationsPrefix(encodedPath), maxKeys: 1 }, signal)).objects;
  const n = object && slotOfKey(encodedPath, object.key);
  return object && n !== undefined ? { ...object, n } : undefined;
}

function decode(bytes: Uint8Array, encodedPath: string, n: number): Generation | undefined {
  try {
    const generation = decodeGeneration(bytes, { n });
    return encodeRepositoryPath(generation.path) === encodedPath ? generation : undefined;
  } catch (error) {
    if (!CodedError.is(error, "corrupt")) throw error;
    return undefined;
  }
}
