import type { Random } from "../../../src/base/index.ts";

/** Repeatable randomness from a seed. */
export function simRandom(seed: number): Random {
  let state = seed >>> 0;
  const next = () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let value = state;
    value = Math.imul(value ^ (value >>> 15), value | 1);
    value ^= value + Math.imul(value ^ (value >>> 7), value | 61);
    return ((value ^ (value >>> 14)) >>> 0) / 2 ** 32;
  };
  return {
    float: next,
    int: (below) => Math.floor(next() * below),
    bytes: (count) => Uint8Array.from({ length: count }, () => Math.floor(next() * 256)),
  };
}

/** Always draws the middle of a range, so that jitter leaves an interval as it is. */
export const noJitter: Random = { float: () => 0.5, int: (below) => Math.floor(below / 2), bytes: (count) => new Uint8Array(count) };
