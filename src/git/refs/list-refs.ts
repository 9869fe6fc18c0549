import { type ByteString, trimBytes } from "../../base/index.ts";
import type { RefEntry, SymbolicRefs } from "../../refs/index.ts";
import type { VersionDirs } from "../directories/version-view.ts";
import { gitFailed, type ProcessGate } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";

/** The refs of a repository as git lists them. */
export interface ListedRefs {
  /** The ref that HEAD names, born or not, perhaps a symbolic one; "HEAD" where it is detached. */
  readonly head: ByteString;
  /** The object that a detached HEAD names. */
  readonly detachedHead: string | undefined;
  readonly refs: readonly RefEntry[];
  /** Those whose target exists. */
  readonly symbolicRefs: SymbolicRefs;
}

const format = "--format=%(refname)%00%(objectname)%00%(*objectname)%00%(symref)";

/** Asks git for HEAD and all refs. Needs git 2.45. Errors: `git_failed`. */
export async function listRefs(gate: ProcessGate, directories: VersionDirs, signal: AbortSignal): Promise<ListedRefs> {
  const [listed, symbolic] = await Promise.all([
    outputOf(gate, directories, "for-each-ref", ["--include-root-refs", format], signal),
    outputOf(gate, directories, "symbolic-ref", ["--quiet", "HEAD"], signal),
  ]);
  const symbolicRefs = new Map<ByteString, ByteString>();
  const entries = (listed ?? "")
    .split("\n")
    .filter(Boolean)
    .map((line): RefEntry => {
      const [name = "", oid = "", peeled, target] = line.split("\0");
      if (target && name !== "HEAD") symbolicRefs.set(name, target);
      return peeled ? { name, oid, peeled } : { name, oid };
    });
  const refs = entries.filter(({ name }) => name.startsWith("refs/"));
  if (symbolic !== undefined) return { head: trimBytes(symbolic), detachedHead: undefined, refs, symbolicRefs };
  return { head: "HEAD", detachedHead: entries.find(({ name }) => name === "HEAD")?.oid, refs, symbolicRefs };
}

/** Points HEAD or another symbolic ref to a ref. Errors: `git_failed`. */
export async function writeSymbolicRef(
  gate: ProcessGate,
  directories: VersionDirs,
  { ref, target }: { readonly ref: string; readonly target: string },
  signal: AbortSignal,
): Promise<void> {
  await outputOf(gate, directories, "symbolic-ref", [ref, target], signal);
}

/** Undefined if git has no result, which it reports with exit code 1. */
async function outputOf(
  gate: ProcessGate,
  directories: VersionDirs,
  command: "for-each-ref" | "symbolic-ref",
  flags: readonly string[],
  signal: AbortSignal,
): Promise<ByteString | undefined> {
  const { text, exit } = await readOutput(gate, { command, flags, directories }, "", signal);
  if (exit.code === 1 && flags.includes("--quiet")) return undefined;
  if (exit.code !== 0) throw gitFailed(command, exit);
  return text;
}
