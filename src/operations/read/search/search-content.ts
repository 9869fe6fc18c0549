import type { ByteString } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";

/** A chunk of a match with its context lines. `end` follows the last chunk. */
export type MatchPart = { readonly data: Uint8Array } | "end";

/** The approximate chunk size. */
const chunkBytes = 128 * 1024;
const separator = Buffer.from("--\n");

export interface ContentQuery {
  /** The commit or tree to search. */
  readonly oid: string;
  /** Replaces `oid` in git's output. */
  readonly displayName: ByteString;
  /** A Perl-compatible regular expression. The search ignores case. */
  readonly pattern: ByteString;
  /** Pathspecs. Default: the whole tree. */
  readonly paths?: readonly ByteString[];
}

/**
 * Searches all text files of a tree. Each output line is `REVISION:PATH`, NUL, line number, NUL, text, with two lines of context around
 * each match. Errors: `git_failed`, for example if the pattern is invalid.
 */
export async function* searchContent(
  version: Pick<RepositoryVersion, "output">,
  { oid, displayName, pattern, paths = [] }: ContentQuery,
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
  const oidPrefix = Buffer.from(`${oid}:`);
  const displayPrefix = Buffer.from(`${displayName}:`, "latin1");
  let pending: Uint8Array[] = [];
  let pendingBytes = 0;
  let isInMatch = false;
  for await (const part of lineParts(output, oidPrefix.length)) {
    if (part.isStart && part.bytes.equals(separator)) {
      if (pending.length > 0) yield { data: Buffer.concat(pending) };
      yield "end";
      [pending, pendingBytes, isInMatch] = [[], 0, false];
      continue;
    }
    isInMatch = true;
    const isPrefixed = part.isStart && part.bytes.subarray(0, oidPrefix.length).equals(oidPrefix);
    const pieces = isPrefixed ? [displayPrefix, part.bytes.subarray(oidPrefix.length)] : [part.bytes];
    for (const piece of pieces) {
      pending.push(piece);
      pendingBytes += piece.length;
    }
    if (pendingBytes < chunkBytes) continue;
    yield { data: Buffer.concat(pending) };
    [pending, pendingBytes] = [[], 0];
  }
  if (pending.length > 0) yield { data: Buffer.concat(pending) };
  if (isInMatch) yield "end";
}

interface LinePart {
  readonly bytes: Buffer;
  readonly isStart: boolean;
}

/**
 * Splits output after each newline and at chunk ends, because lines can be long. A line's first part has at least `minBytes`, unless the
 * line is shorter.
 */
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
