import { type ByteString, CodedError, type MemoryReservation, nextSlice, Slices } from "../../base/index.ts";
import { isZeroOid, maxRefTableBytes, type ObjectFormat, oidLength } from "../../refs/index.ts";

/** The part of a git bundle before its pack. */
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

/** The rest of a line is dropped: no ref has such a name, and the comment of a prerequisite means nothing. */
const maxLineBytes = 8192;
/** What a line takes in memory until its ref has moved, beside two copies of its bytes. */
const lineOverheadBytes = 500;
const newline = 0x0a;

/**
 * Reads a bundle up to its pack. `memory` is charged for importing its refs. Errors: `invalid_argument` if this is no bundle, or one that this
 * version does not know; `limit_exceeded`; those of `source`.
 */
export async function openBundle(source: AsyncIterable<Uint8Array>, memory?: MemoryReservation): Promise<OpenBundle> {
  const iterator = source[Symbol.asyncIterator]();
  try {
    const header = new HeaderParser();
    const rest = await readLines(iterator, (line) => {
      memory?.grow(2 * line.length + lineOverheadBytes);
      header.add(line);
    });
    const { objectFormat, prerequisites, refs } = header;
    return { objectFormat, prerequisites, refs, pack: prepend(rest, iterator) };
  } catch (error) {
    await iterator.return?.();
    throw error;
  }
}

/** Reads up to an empty line, other than the first. Returns what follows it in its chunk. */
async function readLines(source: AsyncIterator<Uint8Array>, onLine: (line: ByteString) => void): Promise<Uint8Array> {
  const slices = new Slices();
  let line = "";
  let bytes = 0;
  for (let item = await source.next(); !item.done; item = await source.next()) {
    const chunk = Buffer.from(item.value.buffer, item.value.byteOffset, item.value.byteLength);
    for (let at = 0; at < chunk.length; ) {
      const found = chunk.indexOf(newline, at);
      const end = found < 0 ? chunk.length : found;
      line += chunk.toString("latin1", at, Math.min(end, at + maxLineBytes - line.length));
      if (found >= 0 && line === "" && bytes > 0) return chunk.subarray(end + 1);
      bytes += Math.min(end + 1, chunk.length) - at;
      if (bytes > maxRefTableBytes) throw notABundle(`its header does not end within ${maxRefTableBytes} bytes`);
      at = end + 1;
      if (found < 0) break;
      onLine(line);
      line = "";
      if (slices.isOver()) await nextSlice();
    }
  }
  throw notABundle("its header does not end");
}

class HeaderParser implements BundleHeader {
  objectFormat: ObjectFormat = "sha1";
  readonly prerequisites: string[] = [];
  readonly refs: Map<ByteString, string> = new Map();
  #hasSignature = false;

  add(line: ByteString): void {
    if (!this.#hasSignature) {
      if (line !== "# v2 git bundle" && line !== "# v3 git bundle") throw notABundle("it does not begin like one");
      this.#hasSignature = true;
      return;
    }
    const [, capability, minus, oid = "", name = ""] = /^(?:@(.*)|(-?)([0-9a-f]{40,64})(?: (.*))?)$/s.exec(line) ?? [];
    if (capability === "object-format=sha256" || capability === "object-format=sha1")
      this.objectFormat = capability.slice(14) as ObjectFormat;
    else if (capability !== undefined || oid.length !== oidLength(this.objectFormat))
      throw notABundle("its header has an unknown line", line);
    else if (minus === "-") this.prerequisites.push(oid);
    else if (name === "" || isZeroOid(oid)) throw notABundle("its header has an unknown line", line);
    else this.refs.set(name, oid);
  }
}

function notABundle(problem: string, line = ""): CodedError {
  return new CodedError("invalid_argument", `this is not a git bundle that the server can read: ${problem}`, { line: line.slice(0, 200) });
}

async function* prepend(first: Uint8Array, rest: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  try {
    yield first;
    for (let item = await rest.next(); !item.done; item = await rest.next()) yield item.value;
  } finally {
    await rest.return?.();
  }
}
