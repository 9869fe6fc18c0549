import type { IgnoreWhitespace } from "../../../operations/read/index.ts";

/** Which whitespace changes a request ignores. All requests' enums use the same names. The decoder keeps unknown numbers. */
export const ignoredSpaces: Readonly<Partial<Record<string | number, IgnoreWhitespace>>> = {
  WHITESPACE_CHANGES_IGNORE: "amount",
  WHITESPACE_CHANGES_IGNORE_ALL: "all",
};
