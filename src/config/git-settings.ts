import { z } from "zod";
import type { Severity } from "../git/index.ts";

/** The `[[git.config]]` entries that a node honours, parsed. */
export interface GitSettings {
  /** Maximum size of a pushed pack. 0: no additional limit. */
  readonly maxPackBytes: number;
  /** Severity of each fsck finding in pushed objects, by message id. */
  readonly pushedObjects: Readonly<Record<string, Severity>>;
  /** The same for an fsck of a stored repository. */
  readonly storedObjects: Readonly<Record<string, Severity>>;
}

const severity = /^(receive\.)?fsck\.([a-z]+)$/i;
const units: Readonly<Record<string, number>> = { "": 1, k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 };

/** Whether a node honours this git configuration key. */
export function isSupportedGitKey(key: unknown): boolean {
  return typeof key === "string" && (/^receive\.maxinputsize$/i.test(key) || (severity.test(key) && !/\.skiplist$/i.test(key)));
}

const entry = z.strictObject({ key: z.string(), value: z.string("must be a string") }).superRefine(({ key, value }, context) => {
  const isSize = /^receive\.maxinputsize$/i.test(key);
  if (isSize ? sizeOf(value) !== undefined : /^(?:error|warn|ignore)$/.test(value)) return;
  context.addIssue({
    code: "custom",
    path: ["value"],
    message: isSize ? 'must be bytes, like "500m"' : 'must be "error", "warn" or "ignore"',
  });
});

/** Schema of the `[[git.config]]` entries that a node honours. */
export const gitSettings = z.array(entry, "must be [[git.config]] tables in the file").transform((entries): GitSettings => {
  const found = { maxPackBytes: 0, pushedObjects: {} as Record<string, Severity>, storedObjects: {} as Record<string, Severity> };
  for (const { key, value } of entries) {
    const [, pushed, name] = severity.exec(key) ?? [];
    if (name === undefined) found.maxPackBytes = sizeOf(value) ?? 0;
    else found[pushed ? "pushedObjects" : "storedObjects"][name] = value as Severity;
  }
  return found;
});

/** Parses a size in git's syntax, with an optional k, m or g suffix. */
function sizeOf(text: string): number | undefined {
  const [, digits, unit = ""] = /^(\d{1,12})([kmg]?)$/i.exec(text) ?? [];
  return digits === undefined ? undefined : Number(digits) * (units[unit.toLowerCase()] ?? 1);
}
