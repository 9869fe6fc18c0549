import type { Transform } from "node:stream";
import { pipeline } from "node:stream/promises";

/** Pipes bytes through a transform stream. Both end when the reader stops. */
export async function* pipeThrough(source: AsyncIterable<Uint8Array>, transform: Transform): AsyncGenerator<Buffer> {
  const feeding = pipeline(source, transform);
  // The reader gets the same error from `transform`.
  feeding.catch(() => {});
  try {
    yield* transform as AsyncIterable<Buffer>;
  } finally {
    transform.destroy();
    await feeding.catch(() => {});
  }
}
