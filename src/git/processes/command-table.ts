import { isAbsolute } from "node:path";
import { type ByteString, CodedError } from "../../base/index.ts";

/** The commands that a node may run. They are git's, unless their rule names a program. */
export type GitCommand =
  | "apply"
  | "archive"
  | "bundle"
  | "bzip2"
  | "blame"
  | "cat-file"
  | "commit-graph"
  | "config"
  | "diff-tree"
  | "fetch"
  | "filter-repo"
  | "for-each-ref"
  | "format-patch"
  | "fsck"
  | "gc"
  | "gpg"
  | "gpg-agent"
  | "grep"
  | "index-pack"
  | "log"
  | "ls-remote"
  | "ls-tree"
  | "mailinfo"
  | "mailsplit"
  | "merge-base"
  | "merge-tree"
  | "pack-objects"
  | "patch-id"
  | "push"
  | "read-tree"
  | "rev-list"
  | "ssh-keygen"
  | "symbolic-ref"
  | "update-ref"
  | "upload-archive"
  | "upload-pack"
  | "version"
  | "write-tree";

interface CommandRule {
  /** A program to search for in PATH. Default: git. */
  readonly program?: string;
  /** Whether the command sees only its standard input, and no repository. */
  readonly isFilter?: boolean;
  /** Whether a filter hashes with the object format of its repository. Outside one, that is SHA-1 before Git 3.0 and SHA-256 from then on. */
  readonly usesObjectFormat?: boolean;
  /** Whether the command writes refs or an index, collects garbage or pushes. Those are the events at which git runs hooks. */
  readonly runsHooks?: boolean;
  /** Allowed flags. A pattern must match the whole flag. */
  readonly flags: readonly (string | RegExp)[];
  /** Whether an absolute path may follow the flags. `bare` is for commands that do not know `--end-of-options`. */
  readonly path?: "after end-of-options" | "bare";
  /** Whether object ids may follow the flags, and whether paths may follow them. */
  readonly operands?: "revisions" | "revisions and paths";
  readonly config?: Readonly<Record<string, string>>;
  /** Whether the `.gitattributes` files of the default branch apply, as they would in a work tree. Git supports this from 2.43 on. */
  readonly readsAttributes?: boolean;
}

/** Flags that select the commits of a revision walk. The patterns match bytes, so `.` means any byte. */
const walkFlags = [
  ...["--stdin", "--date-order", "--topo-order", "--reverse", "--first-parent", "--no-walk", "--regexp-ignore-case"],
  /^--(?:max-count|skip|max-parents)=-?[0-9]{1,10}$/,
  /^--(?:before|after)=@[0-9]{1,16} \+0000$/,
  /^--(?:author|grep)=[^\0]*$/,
];

/** Flags that filter the objects of a revision walk. */
const objectFlags = ["--in-commit-order", "--filter-provided-objects", /^--filter=(?:object:type=(?:blob|tag)|blob:limit=[0-9]{1,12})$/];

/** For new objects that become durable in a pack, or not at all. */
const draftConfig = { "core.fsync": "none", "core.looseCompression": "0" };

/** Gpg never prompts and starts no program. Gitaly gives a signature the date of its commit, which may be older than the key. */
export const gpgFlags = [
  "--batch",
  "--quiet",
  "--no-options",
  "--no-autostart",
  "--pinentry-mode=error",
  "--trust-model=always",
  "--ignore-time-conflict",
];

/**
 * The agent becomes the child of a shell, which prints a line when the agent listens. The shell waits until the agent ends or the node is gone.
 * Its wait for the subshell reaps an agent that has ended. Then it kills its process group.
 */
export const agentFlags = [
  "--no-detach",
  "--disable-scdaemon",
  "--daemon",
  "--",
  "/bin/sh",
  "-c",
  "trap : CHLD; echo; read _; (:); kill -9 0",
];

const gpgHome = /^--homedir=\/[^\0]+$/;

const rules: Readonly<Record<GitCommand, CommandRule>> = {
  version: { flags: [] },
  // These three get the remote `origin` and its credentials through the environment.
  "ls-remote": { flags: ["--symref", "origin", "HEAD", "refs/heads/*", "refs/tags/*"] },
  fetch: {
    flags: ["--no-recurse-submodules", "--tags", "--no-tags", "--force", "--prune", "--dry-run", "--porcelain", "origin"],
    runsHooks: true,
  },
  push: { flags: ["--force", "origin", /^[0-9a-f]*:refs\/[^\0]+$/], runsHooks: true },
  archive: {
    flags: [/^--format=(?:tar|zip)$/, /^--prefix=[^\0]*$/],
    operands: "revisions and paths",
    readsAttributes: true,
  },
  apply: { flags: ["--cached", /^--build-fake-ancestor=\/[^\0]+$/], config: draftConfig, runsHooks: true },
  bzip2: { flags: ["--stdout"], program: "bzip2", isFilter: true },
  gpg: {
    flags: [
      ...[gpgHome, ...gpgFlags, "--import", "--export", "--with-colons", "--list-keys", "--armor", "--detach-sign"],
      ...["--status-fd=1", "--verify", /^\/[^\0]+$/, "-"],
    ],
    program: "gpg",
    isFilter: true,
  },
  "gpg-agent": { flags: [gpgHome, ...agentFlags], program: "gpg-agent", isFilter: true },
  "ssh-keygen": {
    flags: ["-y", "-P", "", "-Ysign", "-Yverify", "-ngit", "-Inode", /^-[fs]\/[^\0]+$/],
    program: "ssh-keygen",
    isFilter: true,
  },
  bundle: { flags: ["create", "-", "--single-worktree", "--all", "--quiet", "--ignore-missing", "--stdin"] },
  blame: {
    flags: ["--porcelain", /^-L[0-9]+,[0-9]+$/, /^--ignore-rev=[0-9a-f]{40,64}$/],
    operands: "revisions and paths",
    config: { "blame.ignoreRevsFile": "" },
  },
  "cat-file": {
    flags: [
      "--batch-command",
      "--batch",
      "--buffer",
      "--batch-all-objects",
      "--unordered",
      "--batch-check",
      "--batch-check=%(objectsize) %(objectname)",
      "blob",
      "commit",
    ],
    operands: "revisions",
  },
  grep: {
    flags: [
      ...["--ignore-case", "-I", "--line-number", "--null", "--before-context=2", "--after-context=2", "--perl-regexp"],
      /^-e[^\0]+$/,
    ],
    operands: "revisions and paths",
    // The output parser relies on these.
    config: { "color.grep": "false", "grep.column": "false", "submodule.recurse": "false" },
  },
  "index-pack": {
    flags: [
      "--stdin",
      "--fix-thin",
      "--fsck-objects",
      /^--(?:strict|fsck-objects)=[A-Za-z\d]+=[a-z]+(?:,[A-Za-z\d]+=[a-z]+)*$/,
      "--show-resolving-progress",
      "--no-rev-index",
      /^--object-format=sha(?:1|256)$/,
      /^--max-input-size=[0-9]{1,16}$/,
    ],
    path: "bare",
    // This copy need not survive a power failure: the pack becomes durable in the object store.
    config: { "core.fsync": "none", "pack.writeReverseIndex": "true" },
  },
  "ls-tree": { flags: ["-r", "-t", "-z", "--full-tree"], operands: "revisions and paths" },
  "commit-graph": {
    flags: ["write", "--reachable", "--stdin-commits", "--changed-paths", "--split", "--split=replace", "--no-progress"],
    // Git before 2.46 knows only this version of the filters.
    config: { "commitGraph.changedPathsVersion": "1" },
  },
  "pack-objects": {
    flags: [
      ...["--all", "--stdin-packs", "--write-bitmap-index", "--delta-base-offset", "--non-empty", "--quiet", "--revs"],
      ...["--stdout", "--thin", "--window=0", "--use-bitmap-index", /^--keep-pack=pack-[0-9a-f]{40,64}\.pack$/],
    ],
    path: "after end-of-options",
    config: {
      "core.fsync": "none",
      "pack.writeReverseIndex": "true",
      "pack.writeBitmapLookupTable": "true",
      "pack.preferBitmapTips": "refs/heads/",
      "pack.threads": "1",
    },
  },
  config: {
    flags: [
      ...["--file=-", "--null", "--list", "--name-only", "--file=config", "--unset-all", "--replace-all", "--fixed-value"],
      ...[/^http\.[^\0]+\.extraheader$/, "gitaly.protectedbranches", /^refs\/heads\/[^\0]+$/, "include.path", "gitaly-protected-branches"],
    ],
  },
  gc: {
    flags: ["--quiet", "--no-prune", "--prune=30.minutes.ago", "--auto"],
    config: { "gc.auto": "6700", "gc.autoDetach": "false", "gc.cruftPacks": "true", "gc.writeCommitGraph": "false" },
    runsHooks: true,
  },
  "patch-id": { flags: ["--verbatim"], isFilter: true, usesObjectFormat: true },
  "diff-tree": {
    flags: [
      ...["-r", "-z", "-m", "-c", "--root", "--stdin", "--no-commit-id", "--full-index", "--no-ext-diff", "--no-textconv"],
      ...["--raw", "--patch", "--numstat", "--word-diff=porcelain", "--ignore-all-space", "--ignore-space-change"],
      ...["--unified=0", "--no-renames", "--find-renames=30%", "--find-renames=50%"],
      /^--diff-filter=[ACDMRT]+$/,
    ],
    operands: "revisions and paths",
    // The patch parser relies on these.
    config: { "core.quotePath": "true", "diff.suppressBlankEmpty": "false" },
    readsAttributes: true,
  },
  "format-patch": {
    flags: ["--stdout", "--root", "--signature=GitLab", "--no-ext-diff", "--no-textconv"],
    operands: "revisions",
    readsAttributes: true,
  },
  "filter-repo": {
    flags: [
      "--partial",
      "--force",
      "--replace-refs=update-no-add",
      "--quiet",
      /^--(?:source|target|strip-blobs-with-ids|replace-text)=\/[^\0]+$/,
    ],
    // It changes into the bare repositories that it gets, and lets git discover them. Git 3.0 refuses that by default.
    config: { "core.fsync": "none", "safe.bareRepository": "all" },
  },
  fsck: { flags: ["--full", "--no-dangling", "--no-progress"] },
  "for-each-ref": { flags: ["--include-root-refs", /^--format=[%()*a-z0-9]+$/] },
  "symbolic-ref": { flags: ["--quiet", "HEAD", /^refs\/[^\0]+$/], runsHooks: true },
  // Refs must be durable before the client gets its report.
  "update-ref": {
    flags: ["--stdin", "-z"],
    // Other programs hold locks only briefly.
    config: {
      "core.fsync": "reference",
      "core.filesRefLockTimeout": "2000",
      "core.packedRefsTimeout": "5000",
      "reftable.lockTimeout": "5000",
    },
    runsHooks: true,
  },
  "read-tree": { flags: [], operands: "revisions", runsHooks: true },
  "write-tree": { flags: [], config: draftConfig, runsHooks: true },
  "rev-list": {
    flags: [
      "--objects",
      "--quiet",
      "--count",
      "--disk-usage",
      "--use-bitmap-index",
      "--left-right",
      "--ancestry-path",
      ...["--cherry-pick", "--right-only", "--no-merges"],
      "--ignore-missing",
      "--parents",
      ...objectFlags,
      ...walkFlags,
    ],
    operands: "revisions and paths",
  },
  log: {
    flags: [...["--format=%x01%H", "--format=%H %T %P", "--format=%S", "--source", "--shortstat", "--follow"], ...walkFlags],
    operands: "revisions and paths",
    config: { "log.showSignature": "false", "log.follow": "false", "log.showRoot": "true" },
    readsAttributes: true,
  },
  "merge-tree": {
    flags: ["--write-tree", "-z", "--messages", "--allow-unrelated-histories"],
    operands: "revisions",
    // `src/operations/write/conflicts` parses conflict markers of this style.
    config: { ...draftConfig, "merge.conflictStyle": "merge" },
    readsAttributes: true,
  },
  // Both write into files whose paths they get.
  mailinfo: { flags: [/^\/[^\0]+$/], isFilter: true },
  mailsplit: { flags: ["-b", "-d8", /^-o\/[^\0]+$/], isFilter: true },
  "merge-base": { flags: ["--is-ancestor"], operands: "revisions" },
  "upload-archive": {
    flags: [],
    path: "bare",
    config: { "tar.tgz.command": "git archive gzip", "tar.tar.gz.command": "git archive gzip" },
  },
  "upload-pack": {
    flags: ["--stateless-rpc", "--strict"],
    path: "after end-of-options",
    config: {
      "uploadpack.allowFilter": "true",
      "uploadpack.allowAnySHA1InWant": "true",
      "transfer.advertiseObjectInfo": "true",
      // Clients and compactions have searched for deltas already. A wider search takes twice the time and saves hardly a byte.
      "pack.window": "3",
    },
  },
};

/** Whether the command needs an empty SHA-1 repository, to give the same output with every version of git. */
export function usesObjectFormat(command: GitCommand): boolean {
  return rules[command].usesObjectFormat === true;
}

/** Whether git may run hooks during the command. */
export function runsHooks(command: GitCommand): boolean {
  return rules[command].runsHooks === true;
}

/** What follows the flags of a command. */
export interface Operands {
  /** An absolute path. */
  readonly path?: string | undefined;
  readonly revisions?: readonly string[];
  /** Follow `--`. */
  readonly paths?: readonly ByteString[] | undefined;
}

/** Object ids with suffixes, and ranges of them. Git cannot mistake them for options or refs. */
const revisionPattern = /^\^?[0-9a-f]{40,64}(?:\^[0-9]*|~[0-9]*|\^\{[a-z]*\})*(?:\.{2,3}[0-9a-f]{40,64})?$/;
/** Linux takes 2 MiB of arguments and environment, and 128 KiB in one argument. */
const maxOperandBytes = 1024 * 1024;
/** Preparing more would block the event loop for too long. */
const maxArguments = 30_000;

/**
 * Version 1 of the changed-path Bloom filters hashes bytes above 0x7f as `char`, which is signed on x86 and unsigned on ARM. For such a
 * path, filters that another machine wrote would hide commits.
 */
const withoutFilters = { "commitGraph.readChangedPaths": "false", "commitGraph.changedPathsVersion": "0" };

export interface CommandLine {
  /** Undefined for git. */
  readonly program: string | undefined;
  readonly args: readonly string[];
  readonly config: Readonly<Record<string, string>>;
  readonly isFilter: boolean;
  readonly readsAttributes: boolean;
}

/** Builds the arguments of an allowed command. Errors: `internal` for anything that the table does not allow. */
export function commandLine(command: GitCommand, flags: readonly ByteString[], operands: Operands = {}): CommandLine {
  const rule = rules[command];
  const { path, revisions = [], paths } = operands;
  const tooLong = () =>
    new CodedError("limit_exceeded", `a request may have at most ${maxArguments} paths or patterns, of 1 MiB together`, { command });
  if (flags.length + revisions.length + (paths?.length ?? 0) > maxArguments) throw tooLong();
  for (const flag of flags) {
    if (!rule.flags.some((allowed) => (typeof allowed === "string" ? allowed === flag : allowed.test(flag)))) {
      throw new CodedError("internal", "git flag is not allowed", { command, flag });
    }
  }
  const args: string[] = rule.program === undefined ? [command, ...flags] : [...flags];
  if (path !== undefined) {
    if (!rule.path || !isAbsolute(path) || path.includes("\0")) throw new CodedError("internal", "git operand is not allowed", { command });
    if (rule.path === "after end-of-options") args.push("--end-of-options");
    args.push(path);
  }
  if (revisions.length > 0) {
    const good = rule.operands !== undefined && revisions.every((revision) => revisionPattern.test(revision));
    if (!good) throw new CodedError("internal", "git operand is not allowed", { command });
    args.push(...revisions);
  }
  if (paths !== undefined) {
    if (rule.operands !== "revisions and paths") throw new CodedError("internal", "git operand is not allowed", { command });
    if (paths.some((one) => one.includes("\0"))) throw new CodedError("invalid_argument", "path contains NUL");
    args.push("--", ...paths);
  }
  if (args.reduce((sum, arg) => sum + arg.length + 1, 0) > maxOperandBytes) throw tooLong();
  const { program, config = {}, isFilter = false, readsAttributes = false } = rule;
  const hasNonAsciiPath = paths?.some((one) => /[\x80-\xff]/.test(one));
  return { program, args, config: hasNonAsciiPath ? { ...config, ...withoutFilters } : config, isFilter, readsAttributes };
}
