import { parseSize } from "../base/index.ts";
import { gitSettings } from "./git-settings.ts";
import { hourMs, key } from "./key-spec.ts";
import { duration, integer, list, orWithUnit, size, text } from "./values.ts";

const amount = integer(-1, Number.MAX_SAFE_INTEGER);
const bytes = orWithUnit(amount, parseSize);
const count = integer(0, 65_536);

/** The keys of `[cgroups]`. They are Gitaly's. */
const cgroupKeys = {
  "cgroups.mountpoint": key("path", text(), "Where the cgroup file system (v1 or v2) is mounted.", "/sys/fs/cgroup"),
  "cgroups.hierarchy_root": key(
    "string",
    text(),
    "The cgroup below which the node creates its own. It must be writable, and in cgroup v2 contain the node.",
    "gitaly",
  ),
  "cgroups.memory_bytes": key("integer", bytes, "Memory limit of all git processes together. 0 sets none.", 0),
  "cgroups.cpu_shares": key("integer", amount, "CPU shares of all git processes together. 0 sets none.", 0),
  "cgroups.cpu_quota_us": key("integer", amount, "CPU microseconds per 100 ms of all git processes together. 0 sets no limit.", 0),
  "cgroups.repositories.count": key("integer", count, "Number of cgroups over which repositories are spread. 0 disables cgroups.", 0),
  "cgroups.repositories.max_cgroups_per_repo": key("integer", count, "Number of cgroups that one repository uses.", 1),
  "cgroups.repositories.memory_bytes": key("integer", bytes, "Memory limit of each repository cgroup. 0 sets none.", 0),
  "cgroups.repositories.cpu_shares": key("integer", amount, "CPU shares of each repository cgroup. 0 sets none.", 0),
  "cgroups.repositories.cpu_quota_us": key("integer", amount, "CPU microseconds per 100 ms of each repository cgroup. 0 sets no limit.", 0),
} as const;

/** The keys of `[git]` and `[cgroups]`. */
export const gitKeys = {
  "git.bin_path": key("path", text(), "The git binary, 2.39 or newer.", "git"),
  "git.max_push_bytes": key("size", size, "Maximum size of a pushed pack, as transferred.", "32GiB"),
  "git.max_object_bytes": key("size", size, "Maximum uncompressed size of a pushed object.", undefined, {
    unset: "no limit",
  }),
  "git.max_processes": key("integer", integer(4, 65_536), "Maximum number of concurrent git processes for requests.", undefined, {
    unset: "64; under a memory limit, one per 128 MiB, from 8 to 64",
  }),
  "git.max_process_wait": key("duration", duration(1, 24 * hourMs), "How long a request may wait for a git process.", "1m"),
  "git.max_process_bytes": key(
    "size",
    size.refine((bytes) => bytes >= 2 ** 28, "must be at least 256MiB"),
    "Memory limit of one git process, without mapped packs. Commands that read a part of a repository get a quarter of it.",
    undefined,
    { unset: "half of the memory or of its limit, at least 1 GiB" },
  ),
  "git.config": key(
    "tables",
    gitSettings,
    "Git configuration, each a table with `key` and `value`. The node honours `receive.maxInputSize`, `receive.denyDeletes`, `receive.denyNonFastForwards`, `receive.fsck.…` for objects that are pushed, and `fsck.…` for `gitaly repo fsck`. Only in the file.",
    [],
  ),
  "git.signing_key": key(
    "path",
    text(),
    "File with the OpenSSH or OpenPGP private key, without a passphrase, that signs the commits of calls with `sign`.",
    undefined,
    { unset: "no commit is signed" },
  ),
  "git.rotated_signing_keys": key(
    "list",
    list(text()),
    "Files with rotated signing keys, whose signatures are still recognized as the server's.",
    [],
  ),
  "git.committer_name": key(
    "string",
    text(),
    "The committer's name in calls with `sign`. It is used only together with `git.committer_email`.",
    undefined,
    { unset: "the user of the call" },
  ),
  "git.committer_email": key(
    "string",
    text(),
    "The committer's email address in calls with `sign`. It is used only together with `git.committer_name`.",
    undefined,
    { unset: "the user of the call" },
  ),
  ...cgroupKeys,
} as const;
