import { CodedError } from "../../../../base/index.ts";
import { transcode } from "../../../../operations/read/index.ts";
import type { TextFile } from "./open-file.ts";

/** A range of a file's lines. */
export interface TextWindow {
  /** Without line terminators. Very long lines are truncated. */
  readonly lines: readonly string[];
  /** The number of the first line, from 1. */
  readonly first: number;
  /** The number of the line after these ones. Undefined at the end of the file. */
  readonly next: number | undefined;
  /** Whether any line is truncated. */
  readonly isCut: boolean;
  readonly isBinary: boolean;
}

/** The limits of one page. */
export const windowLines = 2000;
const windowBytes = 192 * 1024;
const maxLineLength = 4000;
/** Lines further into a file take too long to find. */
const maxSearchedBytes = 64 * 1024 * 1024;

const newline = 0x0a;

/** Reads the lines of a file from the line `first` on, as many as a page shows. Errors: `invalid_argument` if they are too far into the file. */
export async function textWindow(file: TextFile, first: number): Promise<TextWindow> {
  if (file.encoding === undefined) return { lines: [], first, next: undefined, isCut: false, isBinary: true };
  const search = new LineSearch(first);
  let readBytes = 0;
  for await (const chunk of transcode(file.encoding, chunksOf(file))) {
    readBytes += chunk.length;
    if (search.add(chunk)) break;
    if (readBytes > maxSearchedBytes)
      throw new CodedError("invalid_argument", "these lines are too far into the file; download it instead");
  }
  return { first, isBinary: false, ...search.result() };
}

/** Most pages need only the start, which is in memory. */
async function* chunksOf({ start, sizeBytes, read }: TextFile): AsyncGenerator<Uint8Array> {
  yield start;
  if (start.length < sizeBytes) yield* read({ from: start.length, to: sizeBytes });
}

class LineSearch {
  readonly #first: number;
  /** The number of newlines still to skip. */
  #toSkip: number;
  readonly #chunks: Buffer[] = [];
  #bufferedBytes = 0;
  #bufferedLines = 0;
  #isFull = false;

  constructor(first: number) {
    this.#first = first;
    this.#toSkip = first - 1;
  }

  /** Returns true once the page is full. */
  add(chunk: Buffer): boolean {
    let from = 0;
    while (this.#toSkip > 0) {
      const end = chunk.indexOf(newline, from);
      if (end === -1) return false;
      from = end + 1;
      this.#toSkip--;
    }
    let to = from;
    const limit = Math.min(chunk.length, from + windowBytes - this.#bufferedBytes);
    while (to < limit && this.#bufferedLines < windowLines) {
      const end = chunk.indexOf(newline, to);
      if (end !== -1 && end < limit) this.#bufferedLines++;
      to = end === -1 || end >= limit ? limit : end + 1;
    }
    this.#chunks.push(chunk.subarray(from, to));
    this.#bufferedBytes += to - from;
    this.#isFull = to < chunk.length;
    return this.#isFull;
  }

  result(): Pick<TextWindow, "lines" | "next" | "isCut"> {
    const text = Buffer.concat(this.#chunks).toString("utf8");
    const lines = text.split(/\r?\n/);
    // What follows the last newline is the start of the next line, or empty.
    const isInLine = lines.at(-1) !== "";
    const isWhole = !isInLine || !this.#isFull;
    if (!isInLine || (!isWhole && lines.length > 1)) lines.pop();
    const isCut = (!isWhole && lines.length === 1 && isInLine) || lines.some((line) => line.length > maxLineLength);
    return {
      lines: lines.map((line) => line.slice(0, maxLineLength)),
      next: this.#isFull ? this.#first + lines.length : undefined,
      isCut,
    };
  }
}
