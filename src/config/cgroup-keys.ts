import { key } from "./key-spec.ts";
import { integer, text } from "./values.ts";

const amount = integer(-1, Number.MAX_SAFE_INTEGER);
const count = integer(0, 65_536);

/** The keys of `[cgroups]`. They are Gitaly's. */
export const cgroupKeys = {
  "cgroups.mountpoint": key("string", text(), "Where the cgroup file system (v1 or v2) is mounted.", "/sys/fs/cgroup"),
  "cgroups.hierarchy_root": key("string", text(), "The cgroup below which the node creates its own. It must be writable.", "gitaly"),
  "cgroups.memory_bytes": key("integer", amount, "Memory limit of all git processes together. 0 sets none.", 0),
  "cgroups.cpu_shares": key("integer", amount, "CPU shares of all git processes together. 0 sets none.", 0),
  "cgroups.cpu_quota_us": key("integer", amount, "CPU microseconds per 100 ms of all git processes together. 0 sets no limit.", 0),
  "cgroups.repositories.count": key("integer", count, "Number of cgroups over which repositories are spread. 0 disables cgroups.", 0),
  "cgroups.repositories.max_cgroups_per_repo": key("integer", count, "Number of cgroups that one repository uses.", 1),
  "cgroups.repositories.memory_bytes": key("integer", amount, "Memory limit of each repository cgroup. 0 sets none.", 0),
  "cgroups.repositories.cpu_shares": key("integer", amount, "CPU shares of each repository cgroup. 0 sets none.", 0),
  "cgroups.repositories.cpu_quota_us": key("integer", amount, "CPU microseconds per 100 ms of each repository cgroup. 0 sets no limit.", 0),
} as const;
