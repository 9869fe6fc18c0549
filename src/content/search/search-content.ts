import type { ByteString } from "../../base/index.ts";
import type { RepositoryVersion } from "../../repository/index.ts";

/** Lines that belong together, piece by piece. `end` follows the last piece. */
export type MatchPart = { readonly data: Uint8Array } | "end";

/** Pieces have about this size. */
const pieceBytes = 128 * 1024;
const separator = Buffer.from("--\n");

export interface ContentQuery {
  /** The commit or tree to search. */
  readonly oid: string;
  /** What stands in the answer where git writes `oid`. */
  readonly shownAs: ByteString;
  /** A Perl-compatible regular expression. The search ignores case. */
  readonly pattern: ByteString;
  /** Pathspecs. Default: the whole tree. */
  readonly paths?: readonly ByteString[];
}

/**
 * Searches all text files of a tree. Each line of the answer is `REVISION:PATH`, NUL, line number, NUL, text; two lines around each match are
 * shown too. Errors: `git_failed`, for example if the pattern is not valid.
 */
export async function* searchContent(
  version: Pick<RepositoryVersion, "output">,
  { oid, shownAs, pattern, paths = [] }: ContentQuery,
  signal: AbortSignal,
): AsyncGenerator<MatchPart> {
  const flags = [
    "--ignore-case",
    "-I",
    "--line-number",
    "--null",
    "--before-context=2",
    "--after-context=2",
    "--perl-regexp",
    `-e${pattern}`,
  ];
  // Without a match, git exits with 1.
  const output = version.output({ command: "grep", flags, revisions: [oid], paths, goodExits: [0, 1] }, signal);
  const written = Buffer.from(`${oid}:`);
  const shown = Buffer.from(`${shownAs}:`, "latin1");
  let open: Uint8Array[] = [];
  let openBytes = 0;
  let isInMatch = false;
  for await (const part of lineParts(output, written.length)) {
    if (part.isStart && part.bytes.equals(separator)) {
      if (open.length > 0) yield { data: Buffer.concat(open) };
      yield "end";
      [open, openBytes, isInMatch] = [[], 0, false];
      continue;
    }
    isInMatch = true;
    const isPrefixed = part.isStart && part.bytes.subarray(0, written.length).equals(written);
    const pieces = isPrefixed ? [shown, part.bytes.subarray(written.length)] : [part.bytes];
    for (const piece of pieces) {
      open.push(piece);
      openBytes += piece.length;
    }
    if (openBytes < pieceBytes) continue;
    yield { data: Buffer.concat(open) };
    [open, openBytes] = [[], 0];
  }
  if (open.length > 0) yield { data: Buffer.concat(open) };
  if (isInMatch) yield "end";
}

interface LinePart {
  readonly bytes: Buffer;
  readonly isStart: boolean;
}

/** Cuts output after each newline and where a chunk ends, because lines can be long. The start of a line has `minBytes` if the line has. */
async function* lineParts(output: AsyncIterable<Uint8Array>, minBytes: number): AsyncGenerator<LinePart> {
  let rest = Buffer.alloc(0);
  let isStart = true;
  for await (const chunk of output) {
    const bytes = Buffer.concat([rest, chunk]);
    let at = 0;
    while (at < bytes.length) {
      const newline = bytes.indexOf(0x0a, at);
      if (newline === -1 && isStart && bytes.length - at < minBytes) break;
      const end = newline === -1 ? bytes.length : newline + 1;
      yield { bytes: bytes.subarray(at, end), isStart };
      isStart = newline !== -1;
      at = end;
    }
    rest = bytes.subarray(at);
  }
  if (rest.length > 0) yield { bytes: rest, isStart };
}
