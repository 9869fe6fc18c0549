import { CodedError } from "../../base/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import { digestOfBytes, type Generation } from "./generation.ts";
import { maxSlotBytes } from "./generation-codec.ts";
import type { GenerationReader } from "./generation-reader.ts";
import { encodeRepositoryPath, slotKey } from "./keys.ts";

export interface SlotReadDeps {
  readonly store: ObjectStore;
  readonly reader: GenerationReader;
}

/** What a slot holds. */
export type StoredSlot = { readonly key: string } & (
  | { readonly state: "valid"; readonly generation: Generation }
  | { readonly state: "damaged"; readonly bytes: Uint8Array; readonly digest: string }
  | { readonly state: "missing" }
);

/** Reads a slot that may be damaged. Errors: `store_unavailable`, `failed_precondition`. */
export async function readStoredSlot(path: string, n: number, { store, reader }: SlotReadDeps, signal: AbortSignal): Promise<StoredSlot> {
  const key = slotKey(encodeRepositoryPath(path), n);
  const bytes = await store.get(key, maxSlotBytes, signal);
  if (bytes === undefined) return { key, state: "missing" };
  try {
    return { key, state: "valid", generation: reader.decode(key, bytes, { n, path }) };
  } catch (error) {
    if (!CodedError.is(error, "corrupt")) throw error;
    return { key, state: "damaged", bytes, digest: digestOfBytes(bytes) };
  }
}

/** Generation `n`, from its record alone; undefined if it is not written yet. Errors: those of `readStoredSlot`, `corrupt`. */
export async function generationAt(
  path: string,
  n: number,
  deps: SlotReadDeps,
  signal: AbortSignal,
): Promise<Generation | "unreadable" | undefined> {
  let slot = await readStoredSlot(path, n, deps, signal);
  if (slot.state === "missing") {
    if (((await deps.reader.newestNumber(encodeRepositoryPath(path), signal)) ?? 0) < n) return undefined;
    // It was lost, or written since.
    slot = await readStoredSlot(path, n, deps, signal);
  }
  return slot.state === "valid" ? slot.generation : "unreadable";
}

/** How many consecutive unreadable slots a search skips. */
const maxUnreadable = 1000;

/** The newest readable generation up to `n`. */
export async function readableUpTo(path: string, n: number, deps: SlotReadDeps, signal: AbortSignal): Promise<Generation | undefined> {
  for (let at = n; at >= 1 && at > n - maxUnreadable; at--) {
    const slot = await readStoredSlot(path, at, deps, signal);
    if (slot.state === "valid") return slot.generation;
  }
  return undefined;
}

/** The error for a repair that lost the race for an empty slot, or got no response. */
export function slotNotWritten(key: string): CodedError {
  return new CodedError("conflict", "a lost record could not be written; run the repair again", { key });
}
