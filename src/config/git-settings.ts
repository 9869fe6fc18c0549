import * as z from "zod";
import { parseSize } from "../base/index.ts";
import type { Severity } from "../git/index.ts";

/** The `[[git.config]]` entries that a node honours, parsed. */
export interface GitSettings {
  /** Maximum size of a pushed pack. 0: no additional limit. */
  readonly maxPackBytes: number;
  readonly pushRestrictions: { readonly denyDeletes: boolean; readonly denyNonFastForwards: boolean };
  /** Severity of each fsck finding in pushed objects, by message id. */
  readonly pushedObjects: Readonly<Record<string, Severity>>;
  /** The same for an fsck of a stored repository. */
  readonly storedObjects: Readonly<Record<string, Severity>>;
}

const severity = /^(receive\.)?fsck\.([a-z]+)$/i;

/** The honoured keys by the type of their values. */
const kinds = [
  { key: /^receive\.maxinputsize$/i, isValid: (text: string) => sizeOf(text) !== undefined, message: 'must be bytes, like "500m"' },
  {
    key: /^receive\.deny(?:deletes|nonfastforwards)$/i,
    isValid: (text: string) => booleanOf(text) !== undefined,
    message: 'must be "true" or "false"',
  },
  { key: severity, isValid: (text: string) => /^(?:error|warn|ignore)$/.test(text), message: 'must be "error", "warn" or "ignore"' },
] as const;

/** Whether a node honours this git configuration key. */
export function isSupportedGitKey(key: unknown): boolean {
  return typeof key === "string" && kinds.some((kind) => kind.key.test(key)) && !/\.skiplist$/i.test(key);
}

const entryValue = z.union([z.string(), z.boolean().transform(String)], "must be a string");
const entry = z.strictObject({ key: z.string(), value: entryValue }).superRefine(({ key, value }, context) => {
  const kind = kinds.find((candidate) => candidate.key.test(key));
  if (kind && !kind.isValid(value)) context.addIssue({ code: "custom", path: ["value"], message: kind.message });
});

/** Schema of the `[[git.config]]` entries that a node honours. */
export const gitSettings = z.array(entry, "must be [[git.config]] tables in the file").transform((entries): GitSettings => {
  const last = (name: string) => entries.findLast(({ key }) => key.toLowerCase() === name)?.value ?? "0";
  const severities = { pushedObjects: {} as Record<string, Severity>, storedObjects: {} as Record<string, Severity> };
  for (const { key, value } of entries) {
    const [, pushed, name] = severity.exec(key) ?? [];
    if (name !== undefined) severities[pushed ? "pushedObjects" : "storedObjects"][name] = value as Severity;
  }
  const pushRestrictions = {
    denyDeletes: booleanOf(last("receive.denydeletes")) === true,
    denyNonFastForwards: booleanOf(last("receive.denynonfastforwards")) === true,
  };
  return { maxPackBytes: sizeOf(last("receive.maxinputsize")) ?? 0, pushRestrictions, ...severities };
});

/** Parses a boolean in git's syntax. */
function booleanOf(text: string): boolean | undefined {
  if (/^(?:false|no|off|0*)$/i.test(text)) return false;
  return /^(?:true|yes|on|\d+)$/i.test(text) ? true : undefined;
}

function sizeOf(text: string): number | undefined {
  const bytes = parseSize(text);
  return typeof bytes === "string" ? undefined : bytes;
}
