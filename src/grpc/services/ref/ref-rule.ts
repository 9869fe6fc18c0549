import type { ByteString } from "../../../base/index.ts";
import { isRefName } from "../../../refs/index.ts";

/** The first rule that a name breaks is reported to the client, in Gitaly's wording. */
const rules: readonly (readonly [RegExp, string])[] = [
  [/^HEAD$/, "HEAD reference not allowed"],
  [/^(?!refs\/)/, "reference is not fully qualified"],
  [/^refs\/$/, "refs/ is not a valid reference"],
  [/\/$/, "reference must not end with slash"],
  [/\.$/, "reference must not end with dot"],
  [/\.\./, "reference must not contain double dots"],
  [/@\{/, "reference must not contain @{"],
  [/[ \t\n]/, "reference must not contain space characters"],
  // biome-ignore lint/suspicious/noControlCharactersInRegex: git forbids them
  [/[\x00-\x1f]/, "reference must not contain control characters"],
  [/[:?[\\^~*\x7f]/, "reference must not contain special characters"],
  [/\/\//, "empty component is not allowed"],
  [/\/\./, "component must not start with dot"],
  [/\.lock(?:\/|$)/, "component must not end with .lock"],
];

/** The rule that `name` breaks as a full ref name. Undefined if it is valid. */
export function brokenRefRule(name: ByteString): string | undefined {
  const broken = rules.find(([pattern]) => pattern.test(name));
  if (broken) return broken[1];
  return isRefName(name, true) ? undefined : "reference is too long";
}
