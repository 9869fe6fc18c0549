import { CodedError } from "../../base/index.ts";
import type { ProcessGate } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";

/** `lenient` is for existing history, from a backup for example: it may have malformed metadata, and only the operator's limits apply. */
export type Strictness = "strict" | "lenient";

/** The severity of an fsck finding. Only errors reject a push. */
export type Severity = "error" | "warn" | "ignore";

/** Many old repositories have these faults, which do no harm. */
const harmless: Readonly<Record<string, Severity>> = {
  badTimezone: "ignore",
  missingSpaceBeforeDate: "ignore",
  zeroPaddedFilemode: "ignore",
};

/** Malformed metadata that old history may have. It cannot harm a client, unlike a tree with `.git` or a hostile `.gitmodules`. */
export const toleratedInImports: Readonly<Record<string, Severity>> = Object.fromEntries(
  [
    ...["badDate", "badDateOverflow", "badEmail", "badName", "zeroPaddedDate", "multipleAuthors", "nulInCommit"],
    ...["missingAuthor", "missingCommitter", "missingEmail", "missingNameBeforeEmail", "missingSpaceBeforeEmail"],
    ...["badTagName", "missingTaggerEntry", "badFilemode", "nullSha1", "treeNotSorted"],
  ].map((name) => [name, "ignore"]),
);

/** Which malformed history `git fsck` passes: only the harmless faults, as in Gitaly, or whatever a push or an import may bring. */
export type FsckTolerance = "harmless" | "accepted";

/** The configuration for `git fsck`. The operator's severities for stored objects take precedence. */
export function storedFsckConfig(
  tolerance: FsckTolerance,
  { pushedObjects, storedObjects }: Readonly<Record<"pushedObjects" | "storedObjects", Readonly<Record<string, Severity>>>>,
): Readonly<Record<string, Severity>> {
  const accepted = [...Object.entries(toleratedInImports), ...Object.entries(pushedObjects).filter(([, severity]) => severity !== "error")];
  const all = [...Object.entries(harmless), ...(tolerance === "accepted" ? accepted : []), ...Object.entries(storedObjects)];
  return Object.fromEntries(all.map(([name, severity]) => [`fsck.${name.toLowerCase()}`, severity]));
}

/** The flags with which `index-pack` checks objects. */
export interface FsckFlags {
  /** Also follows the links between objects. */
  readonly strict: string;
  /** Does not follow them, if possible. */
  readonly objects: string;
}

/** `severities` come from the operator. An old git accepts them only with `--strict`, which also checks links. */
export function fsckFlags(severities: Readonly<Record<string, Severity>>, supportsSeverities: boolean): FsckFlags {
  const known = new Map(Object.entries(harmless).map(([name, severity]) => [name.toLowerCase(), `${name}=${severity}`]));
  for (const [name, severity] of Object.entries(severities)) known.set(name.toLowerCase(), `${name}=${severity}`);
  const list = [...known.values()].join(",");
  const strict = `--strict=${list}`;
  if (supportsSeverities) return { strict, objects: `--fsck-objects=${list}` };
  return { strict, objects: Object.keys(severities).length > 0 ? strict : "--fsck-objects" };
}

/** Has git validate the operator's message ids and severities. Errors: `bad_config` if git does not know one or cannot demote it. */
export async function checkSeverities(
  gate: ProcessGate,
  severities: readonly Readonly<Record<string, Severity>>[],
  signal: AbortSignal,
): Promise<void> {
  for (const [name, severity] of severities.flatMap((part) => Object.entries(part))) {
    // Git parses the flag before it fails for lack of a pack.
    const { exit } = await readOutput(gate, { command: "index-pack", flags: [`--strict=${name}=${severity}`] }, "", signal);
    const problem = /^fatal: (.*)/.exec(exit.stderr)?.[1];
    if (problem !== undefined) throw new CodedError("bad_config", "git refuses a setting of fsck", { key: "git.config", name, problem });
  }
}
