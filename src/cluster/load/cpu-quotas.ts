import { posix } from "node:path";
import { findCgroupHierarchy, withAncestors } from "../../base/index.ts";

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

/** Returns the quotas of this process's cgroup and of its ancestors, in cgroup v2 and v1. Each of them can throttle the process. */
export function readCpuQuotas(readFile: ReadFile): readonly CpuQuota[] {
  const cgroups = readFile("/proc/self/cgroup") ?? "";
  const mounts = readFile("/proc/self/mountinfo") ?? "";
  const unified = findCgroupHierarchy("", cgroups, mounts) ?? { mountPoint: "/sys/fs/cgroup", path: "/" };
  const cpu = findCgroupHierarchy("cpu", cgroups, mounts);
  const accounting = findCgroupHierarchy("cpuacct", cgroups, mounts);
  const v2 = withAncestors(unified.path).map((path) => quotaV2(posix.join(unified.mountPoint, path), readFile));
  // The two controllers may be mounted apart. With another path in each, the usage would be that of other processes.
  const v1 =
    cpu && accounting?.path === cpu.path
      ? withAncestors(cpu.path).map((path) => quotaV1(posix.join(cpu.mountPoint, path), posix.join(accounting.mountPoint, path), readFile))
      : [];
  return [...v2, ...v1].filter((quota) => quota !== undefined);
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
