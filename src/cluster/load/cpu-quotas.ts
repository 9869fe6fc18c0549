import { posix } from "node:path";

/** Undefined if there is no such file. */
type ReadFile = (path: string) => string | undefined;

/** The CPU limit of one cgroup. */
export interface CpuQuota {
  /** The cgroup's directory. */
  readonly cgroup: string;
  readonly cpus: number;
  /** Cumulative CPU time of all its processes. */
  readonly usedMs: number;
}

/** Where a cgroup hierarchy is mounted, and this process's cgroup in it. */
interface Hierarchy {
  readonly mountPoint: string;
  /** Relative to the mount point; begins with a slash. */
  readonly path: string;
}

/** Returns the quotas of this process's cgroup and of its ancestors, in cgroup v2 and v1. Each of them can throttle the process. */
export function readCpuQuotas(readFile: ReadFile): readonly CpuQuota[] {
  const cgroups = readFile("/proc/self/cgroup") ?? "";
  const mounts = readFile("/proc/self/mountinfo") ?? "";
  const unified = findHierarchy("", cgroups, mounts) ?? { mountPoint: "/sys/fs/cgroup", path: "/" };
  const cpu = findHierarchy("cpu", cgroups, mounts);
  const accounting = findHierarchy("cpuacct", cgroups, mounts);
  const v2 = withAncestors(unified.path).map((path) => quotaV2(posix.join(unified.mountPoint, path), readFile));
  // The two controllers may be mounted apart. With another path in each, the usage would be that of other processes.
  const v1 =
    cpu && accounting?.path === cpu.path
      ? withAncestors(cpu.path).map((path) => quotaV1(posix.join(cpu.mountPoint, path), posix.join(accounting.mountPoint, path), readFile))
      : [];
  return [...v2, ...v1].filter((quota) => quota !== undefined);
}

/** `controller` is "" for cgroup v2. The formats are those of cgroups(7) and proc_pid_mountinfo(5). */
function findHierarchy(controller: string, cgroups: string, mounts: string): Hierarchy | undefined {
  const own = [...cgroups.matchAll(/^\d+:([^:\n]*):(.*)$/gm)].find(([, names = ""]) => names.split(",").includes(controller))?.[2];
  if (own === undefined) return undefined;
  for (const [, root = "", mountPoint = "", type, options = ""] of mounts.matchAll(
    /^\S+ \S+ \S+ (\S+) (\S+) .* - (cgroup2?) \S+ (\S+)$/gm,
  )) {
    const hasController = controller === "" ? type === "cgroup2" : type === "cgroup" && options.split(",").includes(controller);
    // A container's mount shows only the subtree below `root`.
    const path = posix.relative(unescaped(root), own);
    if (hasController && !path.startsWith("..")) return { mountPoint: unescaped(mountPoint), path: `/${path}` };
  }
  return undefined;
}

/** The kernel writes spaces and backslashes in mountinfo as octal escapes. */
function unescaped(path: string): string {
  return path.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));
}

function withAncestors(path: string): string[] {
  return path === "/" ? [path] : [path, ...withAncestors(posix.dirname(path))];
}

function quotaV2(cgroup: string, readFile: ReadFile): CpuQuota | undefined {
  const [, quotaUs, periodUs] = /^(\d+) (\d+)/.exec(readFile(posix.join(cgroup, "cpu.max")) ?? "") ?? [];
  if (quotaUs === undefined) return undefined;
  const usedUs = /^usage_usec (\d+)$/m.exec(readFile(posix.join(cgroup, "cpu.stat")) ?? "")?.[1];
  return checked({ cgroup, cpus: Number(quotaUs) / Number(periodUs), usedMs: Number(usedUs) / 1000 });
}

function quotaV1(cgroup: string, usageDir: string, readFile: ReadFile): CpuQuota | undefined {
  // The quota is -1 if there is none.
  const quotaUs = Number(readFile(posix.join(cgroup, "cpu.cfs_quota_us")));
  if (!(quotaUs > 0)) return undefined;
  const periodUs = Number(readFile(posix.join(cgroup, "cpu.cfs_period_us")));
  const usedNs = Number(readFile(posix.join(usageDir, "cpuacct.usage")));
  return checked({ cgroup, cpus: quotaUs / periodUs, usedMs: usedNs / 1e6 });
}

function checked(quota: CpuQuota): CpuQuota | undefined {
  return quota.cpus > 0 && Number.isFinite(quota.cpus) && Number.isFinite(quota.usedMs) ? quota : undefined;
}
