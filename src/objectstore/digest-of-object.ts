import { createHash } from "node:crypto";
import { CodedError } from "../base/index.ts";
import type { ObjectStore } from "./common/object-store.ts";

/** Reads an object to its end and returns its SHA-256 in hex; undefined if there is no such object. Errors: `store_unavailable`. */
export async function digestOfObject(store: ObjectStore, key: string, signal: AbortSignal): Promise<string | undefined> {
  await using stream = await store.open(key, signal);
  if (!stream) return undefined;
  const hash = createHash("sha256");
  let received = 0;
  for await (const chunk of stream.body) {
    hash.update(chunk);
    received += chunk.length;
  }
  // A truncated response must not look like a damaged object.
  if (received < stream.sizeBytes) {
    throw new CodedError("store_unavailable", "the object store's response ended early", { key, transient: true });
  }
  return hash.digest("hex");
}
