/** The word bigrams of a text, as sorted hashes. */
export type Fingerprint = Uint32Array;

/** Copyright lines differ in each copy of a license. */
const copyrightLine = /^.*copyright (?:notice )?(?:\(c\)|©|[0-9]{4}|[<[{]).*$/gim;

/** Reduces a text to its word bigrams. Punctuation, line breaks and copyright lines are ignored. */
export function fingerprintOf(text: string): Fingerprint {
  const words =
    text
      .replace(copyrightLine, " ")
      .toLowerCase()
      .replaceAll("licence", "license")
      .match(/[a-z0-9]+/g) ?? [];
  const pairs = new Set<number>();
  let last = 0;
  for (const word of words) {
    const hash = hashOf(word);
    pairs.add((Math.imul(last, 31) ^ hash) >>> 0);
    last = hash;
  }
  return Uint32Array.from(pairs).sort();
}

/** The Dice coefficient of two texts, from 0 to 1: twice their common bigrams, divided by the total of both. */
export function similarity(a: Fingerprint, b: Fingerprint): number {
  let common = 0;
  for (let i = 0, j = 0; i < a.length && j < b.length; ) {
    const order = (a[i] as number) - (b[j] as number);
    if (order === 0) common++;
    if (order <= 0) i++;
    if (order >= 0) j++;
  }
  return a.length + b.length === 0 ? 0 : (2 * common) / (a.length + b.length);
}

function hashOf(word: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < word.length; at++) hash = Math.imul(hash ^ word.charCodeAt(at), 0x01000193);
  return hash;
}
