import type { WebResponse } from "./site.ts";

/** Builds a response that reads from `resource`, which is disposed after the last chunk is sent, or on error. */
export async function responseFrom<H extends AsyncDisposable>(resource: H, make: (held: H) => Promise<WebResponse>): Promise<WebResponse> {
  let isStreaming = false;
  try {
    const response = await make(resource);
    const { body } = response;
    if (typeof body === "string" || body instanceof Uint8Array) return response;
    isStreaming = true;
    return { ...response, body: disposeAfter(resource, body) };
  } finally {
    if (!isStreaming) await resource[Symbol.asyncDispose]();
  }
}

async function* disposeAfter<T>(resource: AsyncDisposable, items: AsyncIterable<T>): AsyncGenerator<T> {
  await using _resource = resource;
  yield* items;
}
