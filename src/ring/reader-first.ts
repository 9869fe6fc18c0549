import type { Random } from "../base/index.ts";

/**
 * Orders the owners of a key for one read. The first is the less loaded of two random ones (power of two choices), from the caller's zone
 * if it has any. The others follow in their order, as fallbacks.
 */
export function readerFirst<T extends { readonly zone?: string | undefined }>(
  owners: readonly T[],
  zone: string,
  loadOf: (owner: T) => number,
  random: Random,
): readonly T[] {
  if (owners.length < 2) return owners;
  const near = zone === "" ? [] : owners.filter((owner) => owner.zone === zone);
  const candidates = near.length > 0 ? near : owners;
  const one = random.int(candidates.length);
  // Uniformly any index other than `one`.
  const other = candidates.length === 1 ? one : (one + 1 + random.int(candidates.length - 1)) % candidates.length;
  const [a, b] = [candidates[one] as T, candidates[other] as T];
  const chosen = loadOf(b) < loadOf(a) ? b : a;
  return [chosen, ...owners.filter((owner) => owner !== chosen)];
}
