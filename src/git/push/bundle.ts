import { type ByteString, CodedError, type MemoryReservation } from "../../base/index.ts";
import { isZeroOid, type ObjectFormat, oidLength } from "../../refs/index.ts";

/** What a git bundle says before its pack. */
export interface BundleHeader {
  readonly objectFormat: ObjectFormat;
  /** Commits that the repository must have, because the bundle has nothing of their history. */
  readonly prerequisites: readonly string[];
  /** The value of each ref, and of HEAD if the bundle has that. */
  readonly refs: ReadonlyMap<ByteString, string>;
}

export interface OpenBundle extends BundleHeader {
  /** Can be read once. */
  readonly pack: AsyncIterable<Uint8Array>;
}

/** 100,000 refs fit in, and a push takes no more. */
const defaultMaxHeaderBytes = 32 * 1024 * 1024;
/** A parsed header takes about this many times its size in memory. */
const headerCopies = 4;
const newline = 0x0a;

/** Reads a bundle up to its pack. Errors: `invalid_argument` if this is no bundle, or one that this version does not know; those of `source`. */
export async function openBundle(
  source: AsyncIterable<Uint8Array>,
  maxHeaderBytes = defaultMaxHeaderBytes,
  memory?: MemoryReservation,
): Promise<OpenBundle> {
  const iterator = source[Symbol.asyncIterator]();
  try {
    const { header, rest } = await readHeader(iterator, maxHeaderBytes, memory);
    return { ...parseHeader(header), pack: joined(rest, iterator) };
  } catch (error) {
    await iterator.return?.();
    throw error;
  }
}

/** The header ends with an empty line. */
async function readHeader(
  source: AsyncIterator<Uint8Array>,
  maxHeaderBytes: number,
  memory: MemoryReservation | undefined,
): Promise<{ header: ByteString; rest: Uint8Array }> {
  const parts: Buffer[] = [];
  let bytes = 0;
  let last: number | undefined;
  for (let item = await source.next(); !item.done; item = await source.next()) {
    if (item.value.length === 0) continue;
    const chunk = Buffer.from(item.value.buffer, item.value.byteOffset, item.value.byteLength);
    const found = last === newline && chunk[0] === newline ? -1 : chunk.indexOf("\n\n");
    if (found !== -1 || (last === newline && chunk[0] === newline)) {
      const end = found + 2;
      return { header: Buffer.concat([...parts, chunk.subarray(0, end)]).toString("latin1"), rest: chunk.subarray(end) };
    }
    memory?.grow(headerCopies * chunk.length);
    parts.push(chunk);
    bytes += chunk.length;
    last = chunk.at(-1);
    if (bytes > maxHeaderBytes) break;
  }
  throw notABundle("its header does not end");
}

function parseHeader(header: ByteString): BundleHeader {
  const [signature, ...lines] = header.split("\n").slice(0, -2);
  if (signature !== "# v2 git bundle" && signature !== "# v3 git bundle") throw notABundle("it does not begin like one");
  let objectFormat: ObjectFormat = "sha1";
  const prerequisites: string[] = [];
  const refs = new Map<ByteString, string>();
  for (const line of lines) {
    const [, capability, minus, oid = "", name = ""] = /^(?:@(.*)|(-?)([0-9a-f]{40,64})(?: (.*))?)$/s.exec(line) ?? [];
    if (capability === "object-format=sha256" || capability === "object-format=sha1") objectFormat = capability.slice(14) as ObjectFormat;
    else if (capability !== undefined || oid.length !== oidLength(objectFormat)) throw notABundle("its header has an unknown line", line);
    else if (minus === "-") prerequisites.push(oid);
    else if (name === "" || isZeroOid(oid)) throw notABundle("its header has an unknown line", line);
    else refs.set(name, oid);
  }
  return { objectFormat, prerequisites, refs };
}

function notABundle(problem: string, line = ""): CodedError {
  return new CodedError("invalid_argument", `this is not a git bundle that the server can read: ${problem}`, { line: line.slice(0, 200) });
}

async function* joined(first: Uint8Array, rest: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  try {
    yield first;
    for (let item = await rest.next(); !item.done; item = await rest.next()) yield item.value;
  } finally {
    await rest.return?.();
  }
}
