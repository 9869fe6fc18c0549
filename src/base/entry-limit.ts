/** Options that limit an `LRUCache` to `entries`. Its own `max` would allocate them all at once, which delays a node's start. */
export function entryLimit(entries: number): { readonly maxSize: number; readonly sizeCalculation: () => number } {
  return { maxSize: entries, sizeCalculation: () => 1 };
}
