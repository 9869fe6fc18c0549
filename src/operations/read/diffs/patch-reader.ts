import type { ByteString } from "../../../base/index.ts";
import type { ByteStream } from "../byte-stream.ts";

/** Everything but printable ASCII, and what quoting itself uses. */
const special = /[^ !#-[\]-~]/;
const escapes: Readonly<Record<string, string>> = {
  "\x07": "\\a",
  "\b": "\\b",
  "\t": "\\t",
  "\n": "\\n",
  "\v": "\\v",
  "\f": "\\f",
  "\r": "\\r",
  '"': '\\"',
  "\\": "\\\\",
};

const newline = 0x0a;
/** The first bytes of patch lines. */
const [plus, minus, hunk, binary] = Buffer.from("+-@B");
/** A header names a file, or the next two trees with their ids. */
const headerStart = /^(?:diff --git |[0-9a-f]{40})/;

/** The diff of one file, without its file header. */
export interface Patch {
  /** Empty if the patch reaches the reader's size limit. */
  readonly content: Buffer;
  readonly sizeBytes: number;
  readonly linesAdded: number;
  readonly linesRemoved: number;
  /** Git does not compare the content of binary files; the patch has one line that says so. */
  readonly isBinary: boolean;
  /** All lines except hunk headers. */
  readonly lines: number;
  readonly lineBytes: number;
}

/** The patch of a file whose content is the same on both sides. */
export const emptyPatch: Patch = {
  content: Buffer.alloc(0),
  sizeBytes: 0,
  linesAdded: 0,
  linesRemoved: 0,
  isBinary: false,
  lines: 0,
  lineBytes: 0,
};

/** Reads what `diff-tree --patch` writes, file by file. */
export class PatchReader {
  readonly #stream: ByteStream;
  #header: ByteString | undefined;

  constructor(stream: ByteStream) {
    this.#stream = stream;
  }

  /** The line with which the next file begins, or the next pair of trees if there are many. Undefined after the last file. */
  async header(): Promise<ByteString | undefined> {
    this.#header ??= this.#stream.bufferedUntil(newline) ?? (await this.#stream.until(newline));
    return this.#header;
  }

  /** Advances to the next header. */
  skipHeader(): void {
    this.#header = undefined;
  }

  /** Reads the current file's patch. Keeps its content only if it is smaller than `limitBytes`. */
  async read(limitBytes: number): Promise<Patch> {
    const stream = this.#stream;
    this.skipHeader();
    for (;;) {
      if (stream.at === stream.chunk.length && !(await stream.has(1))) return emptyPatch;
      const first = stream.chunk[stream.at];
      if (first === hunk || first === binary) return await readHunks(stream, limitBytes);
      const line = stream.bufferedUntil(newline) ?? (await stream.until(newline));
      if (line === undefined || !headerStart.test(line)) continue;
      this.#header = line;
      return emptyPatch;
    }
  }
}

/** In hunks, no line begins with a digit or letter but those that say that a file is binary. */
function isHexDigit(byte: number): boolean {
  return (byte >= 0x61 && byte <= 0x66) || (byte >= 0x30 && byte <= 0x39);
}

async function readHunks(stream: ByteStream, limitBytes: number): Promise<Patch> {
  const counts = { sizeBytes: 0, linesAdded: 0, linesRemoved: 0, isBinary: false, lines: 0, lineBytes: 0 };
  let chunks: Buffer[] = [];
  let inLine = false;
  let isCounted = false;
  while (stream.at < stream.chunk.length || (await stream.has(1))) {
    const { chunk, at: start } = stream;
    let at = start;
    while (at < chunk.length) {
      if (!inLine) {
        const first = chunk[at];
        if (isHexDigit(first as number)) break;
        isCounted = first !== hunk;
        if (isCounted) counts.lines++;
        if (first === plus) counts.linesAdded++;
        else if (first === minus) counts.linesRemoved++;
        else if (first === binary) counts.isBinary = true;
      }
      const found = chunk.indexOf(newline, at);
      const end = found === -1 ? chunk.length : found + 1;
      if (isCounted) counts.lineBytes += end - at;
      inLine = found === -1;
      at = end;
    }
    stream.at = at;
    counts.sizeBytes += at - start;
    if (counts.sizeBytes < limitBytes) chunks.push(chunk.subarray(start, at));
    else chunks = [];
    if (at < chunk.length) break;
  }
  return { ...counts, content: Buffer.concat(chunks) };
}

/** The line with which git begins the patch of a file. */
export function patchHeader({ oldPath, path }: { readonly oldPath: ByteString; readonly path: ByteString }): ByteString {
  return `diff --git ${quoted(`a/${oldPath}`)} ${quoted(`b/${path}`)}`;
}

/** Writes a path as git does where `core.quotePath` is set. */
function quoted(path: ByteString): ByteString {
  if (!special.test(path)) return path;
  const escaped = Array.from(path, (byte) => {
    if (!special.test(byte)) return byte;
    return escapes[byte] ?? `\\${byte.charCodeAt(0).toString(8).padStart(3, "0")}`;
  });
  return `"${escaped.join("")}"`;
}
