import type { ProgramCall } from "./byte-arguments.ts";
import type { GitCommand } from "./command-table.ts";
import type { ChildExit } from "./spawner.ts";

/** What a command may use, by the kind of its work. */
interface Allowance {
  readonly deadlineMs: number;
  /** Its part of `git.max_process_bytes`. */
  readonly memoryShare: number;
}

const minuteMs = 60_000;

/** Works on a whole repository, or lasts as long as a transfer or a push's hooks. */
const bulk: Allowance = { deadlineMs: 360 * minuteMs, memoryShare: 1 };
/** Streams a history or a tree, as fast as the client reads. */
const streaming: Allowance = { deadlineMs: 60 * minuteMs, memoryShare: 0.25 };
/** Computes one result. */
const query: Allowance = { deadlineMs: 10 * minuteMs, memoryShare: 0.25 };

export const allowances: Readonly<Record<GitCommand | "hook", Allowance>> = {
  apply: query,
  archive: streaming,
  blame: query,
  bundle: bulk,
  bzip2: streaming,
  "cat-file": bulk,
  "commit-graph": bulk,
  config: query,
  "diff-tree": streaming,
  fetch: bulk,
  "filter-repo": bulk,
  "for-each-ref": streaming,
  "format-patch": streaming,
  fsck: bulk,
  gc: bulk,
  gpg: query,
  "gpg-agent": query,
  grep: query,
  hook: bulk,
  "index-pack": bulk,
  log: streaming,
  "ls-remote": streaming,
  "ls-tree": streaming,
  mailinfo: query,
  mailsplit: query,
  "merge-base": query,
  "merge-tree": query,
  "pack-objects": bulk,
  "patch-id": streaming,
  push: bulk,
  "read-tree": query,
  "rev-list": bulk,
  "ssh-keygen": query,
  "symbolic-ref": query,
  "update-ref": bulk,
  "upload-archive": streaming,
  "upload-pack": bulk,
  version: query,
  "write-tree": query,
};

/**
 * RLIMIT_DATA covers the heap and private writable mappings, so mapped packs do not count. The score makes the kernel's OOM killer choose
 * git before the node, whose own score Kubernetes raises up to 999. Where a system lacks one of these, or has a lower hard limit, git runs
 * without it.
 */
const ownLimits = '{ ulimit -d "$1"; echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null; shift';
const notJoined = { code: 125, message: "cannot move a process to" };
const joinCgroups = `until [ "$1" = -- ]; do echo $$ >"$1" || { echo "${notJoined.message} $1" >&2; exit ${notJoined.code}; }; shift; done; shift`;

/** Wraps a call in a shell that limits its own memory, joins the cgroups of `procsFiles` or fails, and then becomes the program. */
export function confine({ file, args }: ProgramCall, memoryBytes: number, procsFiles: readonly string[]): ProgramCall {
  const script = `${ownLimits}; ${joinCgroups}; exec "$@"`;
  return { file: "/bin/sh", args: ["-c", script, "sh", `${Math.ceil(memoryBytes / 1024)}`, ...procsFiles, "--", file, ...args] };
}

/** Whether the shell of {@link confine} could not join a cgroup. */
export function failedToJoin({ code, stderr }: ChildExit): boolean {
  return code === notJoined.code && stderr.includes(notJoined.message);
}

/** Whether git, or one of its subprocesses, reports a failed allocation. */
export function reportsOutOfMemory(stderr: string): boolean {
  return /^(?:fatal|error): (?:(?:\w+: )?[Oo]ut of memory|unable to create thread|.*: Cannot allocate memory$)/m.test(stderr);
}

/** The errno for the exit code with which the shell reports that it could not become the program. */
export function execError(code: number | undefined): string | undefined {
  return code === 127 ? "ENOENT" : code === 126 ? "EACCES" : undefined;
}
