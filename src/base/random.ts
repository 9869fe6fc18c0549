import { randomBytes, randomFillSync } from "node:crypto";

/** Injectable source of randomness. */
export interface Random {
  /** In [0, 1). */
  float(): number;
  /** An integer in [0, below). `below` is at least 1. */
  int(below: number): number;
  bytes(count: number): Uint8Array;
}

// A call for a few random bytes costs as much as a call for many.
const words = new Uint32Array(1024);
let nextWord = words.length;

function word(): number {
  if (nextWord === words.length) {
    randomFillSync(words);
    nextWord = 0;
  }
  return words[nextWord++] as number;
}

const pool = new Uint8Array(4096);
let nextByte = pool.length;

function bytes(count: number): Uint8Array {
  if (count > pool.length / 16) return randomBytes(count);
  if (nextByte + count > pool.length) {
    randomFillSync(pool);
    nextByte = 0;
  }
  nextByte += count;
  return pool.slice(nextByte - count, nextByte);
}

/** The platform's cryptographic randomness. */
export const systemRandom: Random = {
  float: () => ((word() >>> 5) * 2 ** 26 + (word() >>> 6)) * 2 ** -53,
  int: (below) => Math.floor(systemRandom.float() * below),
  bytes,
};

/** `byteCount` random bytes in lower-case hexadecimal. */
export function randomHex(random: Random, byteCount: number): string {
  return Buffer.from(random.bytes(byteCount)).toString("hex");
}

/** Shuffles `items` in place (Fisher-Yates). */
export function shuffle<T>(random: Random, items: T[]): T[] {
  for (let i = items.length - 1; i > 0; i--) {
    const j = random.int(i + 1);
    [items[i], items[j]] = [items[j] as T, items[i] as T];
  }
  return items;
}
