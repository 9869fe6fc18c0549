import type { OpenObject } from "../../operations/read/index.ts";
import { dataMessages } from "./smart-http/byte-messages.ts";

/** Splits a blob into messages of at most 128 KiB. Only the first has the fields of `head`; it is sent even for an empty blob. */
export async function* blobMessages<T extends object>(head: T, chunks: OpenObject["chunks"]): AsyncGenerator<T | { data: Uint8Array }> {
  let first: T | undefined = head;
  for await (const message of dataMessages(chunks)) {
    yield first ? { ...first, ...message } : message;
    first = undefined;
  }
  if (first) yield first;
}
