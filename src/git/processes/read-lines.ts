import { type ByteString, CodedError } from "../../base/index.ts";

/** No command that we read writes longer lines. */
const maxLineBytes = 16 * 1024 * 1024;

/** Splits the output of a git command after each `end`, which is one byte. Yields the lines of each chunk together, without `end`. */
export function readLines(output: AsyncIterable<Uint8Array>, end: ByteString = "\n"): AsyncGenerator<readonly ByteString[]> {
  return split(output, end, () => new CodedError("git_failed", "git sent a line that is too long"));
}

/** The same for the lines of a request. Errors: `invalid_argument`. */
export function readRequestLines(body: AsyncIterable<Uint8Array>): AsyncGenerator<readonly ByteString[]> {
  return split(body, "\n", () => new CodedError("invalid_argument", "a line of the request is too long", { maxLineBytes }));
}

async function* split(
  output: AsyncIterable<Uint8Array>,
  end: ByteString,
  tooLong: () => CodedError,
): AsyncGenerator<readonly ByteString[]> {
  let rest = "";
  for await (const chunk of output) {
    const lines = (rest + Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength).toString("latin1")).split(end);
    rest = lines.pop() as string;
    if (rest.length > maxLineBytes) throw tooLong();
    if (lines.length > 0) yield lines;
  }
  if (rest !== "") yield [rest];
}
