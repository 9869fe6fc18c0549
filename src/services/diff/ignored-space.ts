import type { IgnoredSpace } from "../../content/index.ts";

/** Which white space a request ignores. The requests' enums have the same names. The decoder keeps unknown numbers. */
export const ignoredSpaces: Readonly<Partial<Record<string | number, IgnoredSpace>>> = {
  WHITESPACE_CHANGES_IGNORE: "amount",
  WHITESPACE_CHANGES_IGNORE_ALL: "all",
};
