import { CodedError } from "../../../base/index.ts";

/** The next message of a request stream. Errors: `internal` with `text` if the stream has ended. */
export async function nextMessage<T>(messages: AsyncIterator<T>, text = "EOF"): Promise<T> {
  const next = await messages.next();
  if (next.done) throw new CodedError("internal", text);
  return next.value;
}
