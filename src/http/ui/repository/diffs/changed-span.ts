/** The span in which a line differs from its other version: from `start` up to `end`. */
export interface ChangedSpan {
  readonly start: number;
  readonly end: number;
}

/** Longer lines get no inline highlighting. */
const maxLength = 1000;

/**
 * Finds the span in which two versions of a line differ, in whole words. Undefined if they have too little in common to be versions of one
 * line.
 */
export function changedSpan(before: string, after: string): { readonly before: ChangedSpan; readonly after: ChangedSpan } | undefined {
  const shorter = Math.min(before.length, after.length);
  if (Math.max(before.length, after.length) > maxLength) return undefined;
  let start = 0;
  while (start < shorter && before[start] === after[start]) start++;
  while (start > 0 && (isInWord(before, start) || isInWord(after, start))) start--;
  let tail = 0;
  while (tail < shorter - start && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  while (tail > 0 && (isInWord(before, before.length - tail) || isInWord(after, after.length - tail))) tail--;
  const common = (before.slice(0, start) + before.slice(before.length - tail)).trim().length;
  if (common * 4 < shorter) return undefined;
  return { before: { start, end: before.length - tail }, after: { start, end: after.length - tail } };
}

/** Whether `at` is inside a word. All non-ASCII code units are treated as letters, so that no character is split either. */
function isInWord(text: string, at: number): boolean {
  return isLetter(text[at - 1]) && isLetter(text[at]);
}

function isLetter(unit: string | undefined): boolean {
  return unit !== undefined && /[\w\u0080-\uffff]/.test(unit);
}
