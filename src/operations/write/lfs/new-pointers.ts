import { decodeLfsPointer, type LfsObjectId, lfsPointerCutoffBytes, type RepositoryName } from "../../../base/index.ts";
import { readLines } from "../../../git/index.ts";
import { distinctTips, oidLength } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { mapAhead } from "../../read/index.ts";
import { revListInput } from "../missing-history.ts";

const smallBlobs = ["--filter=object:type=blob", `--filter=blob:limit=${lfsPointerCutoffBytes}`, "--filter-provided-objects"];

/** The LFS pointers in the history of `tip` in `source` that `target` may lack. Errors: `git_failed`. */
export async function* newPointers(
  source: RepositoryVersion,
  target: RepositoryVersion,
  tip: string,
  signal: AbortSignal,
): AsyncGenerator<LfsObjectId> {
  yield* pointersIn(source, revListInput([tip], target), signal);
}

/** The LFS pointers in the history of all refs. Errors: `git_failed`. */
export async function* allPointers(version: RepositoryVersion, signal: AbortSignal): AsyncGenerator<LfsObjectId> {
  const tips = await distinctTips(version.refs);
  if (tips.size > 0) yield* pointersIn(version, [...tips, ""].join("\n"), signal);
}

async function* pointersIn(version: RepositoryVersion, input: string, signal: AbortSignal): AsyncGenerator<LfsObjectId> {
  const flags = ["--objects", "--ignore-missing", "--stdin", ...smallBlobs];
  const length = oidLength(version.objectFormat);
  for await (const lines of readLines(version.output({ command: "rev-list", flags, input }, signal))) {
    for await (const blob of mapAhead(lines, (line) => version.readObject(line.slice(0, length), {}, signal))) {
      const pointer = blob && decodeLfsPointer(blob.content);
      if (pointer) yield pointer;
    }
  }
}

/** Adds LFS objects to the repositories of this node. Errors of all methods: `repository_not_found`, those of the store. */
export interface LfsWriter {
  /** The ids among `oids` whose objects the repository lacks. */
  missing(name: RepositoryName, oids: readonly string[], signal: AbortSignal): Promise<readonly string[]>;

  /** Verifies and stores an object. Errors: `invalid_argument` if it is too large or the content does not match. */
  add(name: RepositoryName, object: LfsObjectId, content: AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<void>;

  /**
   * Copies those of `objects` that `source` has and `target` lacks. Does not iterate over them if `source` has no LFS objects. Errors:
   * `corrupt` if one is damaged.
   */
  copy(source: RepositoryName, target: RepositoryName, objects: AsyncIterable<LfsObjectId>, signal: AbortSignal): Promise<void>;
}
