import { type ByteString, foldCase, toByteString } from "../../base/index.ts";

/** The description of the `name` query parameter. */
export const nameDoc = "Case-insensitive substring filter on names. `*` is a wildcard.";

/** Matches names that contain all parts of the pattern, in order. The cost depends only on the name's length. */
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
