import type { ByteString } from "../../base/index.ts";

/** The two hashes of a path, from which all its bit positions in a filter follow. */
type HashPair = readonly [first: number, step: number];

const seeds = [0x293ae76f, 0x7e646e2c] as const;

/** A path, hashed for the changed-path Bloom filters of a commit-graph. See gitformat-commit-graph(5). */
export class PathKey {
  /**
   * Version 1 of the filters hashes bytes above 0x7f differently where C's `char` is signed. The file does not say where it was written, so
   * such a path has two pairs, and either may be the right one.
   */
  readonly #pairs: readonly HashPair[];

  /** `path` has no slash at its ends. */
  constructor(path: ByteString) {
    const bytes = Buffer.from(path, "latin1");
    const readings = bytes.some((byte) => byte > 0x7f) ? [bytes, Int8Array.from(bytes)] : [bytes];
    this.#pairs = readings.map((reading) => [murmur3(reading, seeds[0]), murmur3(reading, seeds[1])]);
  }

  /** Whether the filter from `start` to `end` in `bytes` may contain the path. */
  mayBeIn(bytes: Uint8Array, start: number, end: number, hashCount: number): boolean {
    const bits = ((end - start) * 8) >>> 0;
    for (const pair of this.#pairs) {
      let matches = 0;
      for (; matches < hashCount; matches++) {
        const bit = ((pair[0] + Math.imul(matches, pair[1])) >>> 0) % bits;
        if (((bytes[start + (bit >>> 3)] as number) & (1 << (bit & 7))) === 0) break;
      }
      if (matches === hashCount) return true;
    }
    return false;
  }
}

/** The 32-bit MurmurHash3. Negative bytes are sign-extended, as version 1 does. */
function murmur3(bytes: Uint8Array | Int8Array, seed: number): number {
  const shifted = (at: number, place: number) => (bytes[at + place] ?? 0) << (8 * place);
  let hash = seed;
  let at = 0;
  for (; at + 4 <= bytes.length; at += 4) {
    hash ^= scramble(shifted(at, 0) | shifted(at, 1) | shifted(at, 2) | shifted(at, 3));
    hash = (Math.imul(rotateLeft(hash, 13), 5) + 0xe6546b64) | 0;
  }
  hash ^= scramble(shifted(at, 0) ^ shifted(at, 1) ^ shifted(at, 2)) ^ bytes.length;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}

function scramble(word: number): number {
  return Math.imul(rotateLeft(Math.imul(word, 0xcc9e2d51), 15), 0x1b873593);
}

function rotateLeft(word: number, by: number): number {
  return (word << by) | (word >>> (32 - by));
}
