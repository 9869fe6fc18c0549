/** The continuation token of a store that lists in byte order: the key after which the next page begins. */
export function continueAfter(lastKey: string | undefined, lastPrefix: string | undefined): string | undefined {
  // "0" follows "/" in byte order, so it sorts after all keys below the prefix.
  const afterPrefix = lastPrefix === undefined ? undefined : `${lastPrefix.slice(0, -1)}0`;
  if (afterPrefix === undefined || lastKey === undefined) return afterPrefix ?? lastKey;
  return lastKey > afterPrefix ? lastKey : afterPrefix;
}
