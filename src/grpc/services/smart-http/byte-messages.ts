import { splitBytes } from "../chunked.ts";

/** Puts the bytes of `chunks` into response messages of at most 128 KiB each. */
export async function* dataMessages(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<{ data: Uint8Array }> {
  for await (const chunk of chunks) for (const data of splitBytes(chunk)) yield { data };
}
