import { type ByteString, foldCase, toByteString } from "../base/index.ts";

/** What a `name` in a query means. */
export const nameDoc = "Case-insensitive substring filter on names. `*` is a wildcard.";

/** Whether a name has all parts of a pattern, in their order. The time for that grows only with the name. */
export function nameFilter(pattern = ""): (name: ByteString) => boolean {
  const parts = foldCase(toByteString(pattern)).split("*");
  return (name) => {
    const text = foldCase(name);
    let at = 0;
    for (const part of parts) {
      const found = text.indexOf(part, at);
      if (found === -1) return false;
      at = found + part.length;
    }
    return true;
  };
}
