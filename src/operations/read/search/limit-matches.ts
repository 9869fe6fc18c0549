import type { MatchPart } from "./search-content.ts";

/** 0 means no limit. */
export interface MatchLimits {
  readonly maxMatches: number;
  readonly maxMatchBytes: number;
}

/**
 * Ends a search after `maxMatches`, and truncates each match to the whole lines that fit. A first line that does not fit is truncated
 * itself.
 */
export async function* limitMatches(
  parts: AsyncIterable<MatchPart>,
  { maxMatches, maxMatchBytes }: MatchLimits,
): AsyncGenerator<MatchPart> {
  let matches = 0;
  let buffered: Uint8Array[] = [];
  let bufferedBytes = 0;
  for await (const part of parts) {
    if (part !== "end") {
      if (maxMatchBytes === 0) yield part;
      else if (bufferedBytes <= maxMatchBytes) buffered.push(part.data);
      bufferedBytes += part.data.length;
      continue;
    }
    if (buffered.length > 0) yield { data: truncate(Buffer.concat(buffered), maxMatchBytes) };
    yield "end";
    [buffered, bufferedBytes] = [[], 0];
    if (++matches === maxMatches) return;
  }
}

function truncate(match: Buffer, maxBytes: number): Buffer {
  if (match.length <= maxBytes) return match;
  const wholeLines = match.lastIndexOf(0x0a, maxBytes - 1) + 1;
  if (wholeLines > 0) return match.subarray(0, wholeLines);
  // Leaves room for a newline, and does not split a UTF-8 character.
  let end = maxBytes - 1;
  while (end > 0 && end > maxBytes - 4 && (match.readUInt8(end) & 0xc0) === 0x80) end--;
  return Buffer.concat([match.subarray(0, end), Buffer.from("\n")]);
}
