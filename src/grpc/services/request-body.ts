import { CodedError } from "../../base/index.ts";

/** Extracts the payload of a request message. */
export type BytesOf<T> = (message: T) => Uint8Array;

/** Reads the first message of a request stream. Errors: `invalid_argument` if it is missing, or with `problem` if it has a payload. */
export async function firstMessage<T>(requests: AsyncIterator<T>, bytesOf: BytesOf<T>, problem = "non-empty Data"): Promise<T> {
  const first = await requests.next();
  if (first.done) throw new CodedError("invalid_argument", "no request message");
  if (bytesOf(first.value).length > 0) throw new CodedError("invalid_argument", problem);
  return first.value;
}

/** Returns the first message of a request stream and the payload of all messages. Errors: `invalid_argument` if there is none. */
export async function openBody<T>(
  requests: AsyncIterable<T>,
  bytesOf: BytesOf<T>,
): Promise<{ readonly first: T; readonly body: AsyncIterable<Uint8Array> }> {
  const messages = requests[Symbol.asyncIterator]();
  const first = await messages.next();
  if (first.done) throw new CodedError("invalid_argument", "no request message");
  const bytes = bytesOf(first.value);
  const body = async function* (): AsyncGenerator<Uint8Array> {
    if (bytes.length > 0) yield bytes;
    yield* bodyAfterFirst(messages, bytesOf);
  };
  return { first: first.value, body: body() };
}

/** Yields the bytes of the messages after the first. */
export async function* bodyAfterFirst<T>(requests: AsyncIterator<T>, bytesOf: BytesOf<T>): AsyncGenerator<Uint8Array> {
  try {
    for (let item = await requests.next(); !item.done; item = await requests.next()) {
      const bytes = bytesOf(item.value);
      if (bytes.length > 0) yield bytes;
    }
  } finally {
    await requests.return?.();
  }
}
