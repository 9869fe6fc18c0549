import { CodedError, errnoOf } from "../../base/index.ts";
import { outOfMemory } from "../processes/gated-child.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import { withoutLocalPaths } from "../processes/redact-paths.ts";

/** A pack that is refused before git reads it. */
export class BadPack extends CodedError {
  constructor(message: string, code: "protocol_error" | "limit_exceeded" = "protocol_error") {
    super(code, message);
  }
}

/** Why the objects of a push cannot be accepted. The texts contain no path of this machine. */
export interface UnpackProblem {
  /** One line: the first fsck finding, or git's last error message. */
  readonly reason: string;
  /** All of git's error messages, one per line. */
  readonly errorOutput: string;
  /**
   * `pack`: the client's pack is at fault. `node`: this node is busy or lacks disk space. `lost`: files were removed
   * while git needed them. `unknown`: the repository may be damaged.
   */
  readonly cause: "pack" | "node" | "lost" | "unknown";
  /** Whether fsck rejects an object. Default false. */
  readonly isBadObject?: boolean;
}

const fsckFinding = /^error: (object [0-9a-f]+: .*)$/m;
const noSpace = /No space left on device|Disk quota exceeded/;
const filesLost = "the server lost files that this push needs; push again";

/** Whether the stderr of index-pack contains an fsck finding. */
export function hasFsckFinding(stderr: string): boolean {
  return fsckFinding.test(stderr);
}

/** Explains `error` to the pushing client. Undefined if there is no reason to show. `directories` are those that git used, if it ran. */
export function unpackProblem(error: unknown, directories: GitDirectories | undefined): UnpackProblem | undefined {
  if (error instanceof BadPack) return { reason: error.message, errorOutput: "", cause: "pack" };
  const errno = errnoOf(error);
  if (errno === "ENOSPC" || errno === "EDQUOT") return { reason: "no space left on the server's disk", errorOutput: "", cause: "node" };
  // These are limits of the node, not of the push.
  if (CodedError.is(error, "limit_exceeded") && (error.retryAfterMs !== undefined || error.fields["problem"] === outOfMemory)) {
    return { reason: error.message, errorOutput: "", cause: "node" };
  }
  // For example, `git gc --prune=now` deletes the files of running pushes. A child whose working directory was removed cannot start.
  if (errno === "ENOENT" || (CodedError.is(error, "git_failed") && error.fields["problem"] === "ENOENT")) {
    return { reason: filesLost, errorOutput: "", cause: "lost" };
  }
  if (CodedError.is(error, "git_failed") && error.fields["signal"]) {
    return { reason: "git was killed on the server, which may be short of memory; push again", errorOutput: "", cause: "node" };
  }
  if (
    !directories ||
    !CodedError.is(error, "git_failed") ||
    error.fields["command"] !== "index-pack" ||
    error.fields["exitCode"] === undefined
  )
    return undefined;
  const text = withoutLocalPaths(String(error.fields["stderr"]), directories);
  // The quarantine was removed after git had opened its temporary files.
  if (/^fatal: unable to rename temporary /m.test(text)) return { reason: filesLost, errorOutput: "", cause: "lost" };
  const errorLines = text.match(/^(?:fatal|error): .*$/gm) ?? [];
  const fatal = /^(?:fatal|error): (.*)$/.exec(errorLines.at(-1) ?? "")?.[1];
  return {
    reason: fsckFinding.exec(text)?.[1] ?? fatal ?? "git index-pack failed",
    errorOutput: errorLines.map((line) => `${line}\n`).join(""),
    isBadObject: hasFsckFinding(text),
    cause: hasFsckFinding(text) || /pack exceeds maximum allowed size/.test(text) ? "pack" : noSpace.test(text) ? "node" : "unknown",
  };
}
