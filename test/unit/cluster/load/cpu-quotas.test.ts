import { expect, test } from "vitest";
import { readCpuQuotas } from "../../../../src/cluster/load/cpu-quotas.ts";

const quotasIn = (files: Record<string, string>) => readCpuQuotas((path) => files[path]);
const v2Mount = "35 24 0:30 / /sys/fs/cgroup rw,nosuid shared:9 - cgroup2 cgroup2 rw,nsdelegate\n";

test("cgroup v2: the quotas of a systemd unit and of its slice both count", () => {
  const slice = "/sys/fs/cgroup/git.slice";
  const quotas = quotasIn({
    "/proc/self/cgroup": "0::/git.slice/gitaly.service/main\n",
    "/proc/self/mountinfo": v2Mount,
    [`${slice}/gitaly.service/main/cpu.max`]: "max 100000\n",
    [`${slice}/gitaly.service/cpu.max`]: "50000 100000\n",
    [`${slice}/gitaly.service/cpu.stat`]: "usage_usec 7000\nuser_usec 1\n",
    [`${slice}/cpu.max`]: "200000 100000\n",
    [`${slice}/cpu.stat`]: "usage_usec 9000\n",
  });
  expect(quotas).toEqual([
    { cgroup: `${slice}/gitaly.service`, cpus: 0.5, usedMs: 7 },
    { cgroup: slice, cpus: 2, usedMs: 9 },
  ]);
});

test("cgroup v1 in a container, whose mount shows only its own subtree", () => {
  const dir = "/sys/fs/cgroup/cpu,cpuacct";
  const quotas = quotasIn({
    "/proc/self/cgroup": "5:cpuset:/docker/ab\n4:cpu,cpuacct:/docker/ab\n0::/\n",
    "/proc/self/mountinfo": `40 30 0:35 /docker/ab /sys/fs/cgroup/cpuset ro - cgroup cgroup rw,cpuset
41 30 0:36 /docker/ab ${dir} ro master:12 - cgroup cgroup rw,cpu,cpuacct\n`,
    [`${dir}/cpu.cfs_quota_us`]: "150000\n",
    [`${dir}/cpu.cfs_period_us`]: "100000\n",
    [`${dir}/cpuacct.usage`]: "4000000\n",
  });
  expect(quotas).toEqual([{ cgroup: `${dir}/`, cpus: 1.5, usedMs: 4 }]);
});

test("cgroup v1 with controllers that are mounted apart, and no quota at the root", () => {
  const quotas = quotasIn({
    "/proc/self/cgroup": "2:cpuacct:/my unit\n1:cpu:/my unit\n",
    "/proc/self/mountinfo": "37 36 0:33 / /cg\\040cpu rw - cgroup cgroup rw,cpu\n38 36 0:34 / /acct rw - cgroup cgroup rw,cpuacct\n",
    "/cg cpu/cpu.cfs_quota_us": "-1\n",
    "/cg cpu/my unit/cpu.cfs_quota_us": "25000\n",
    "/cg cpu/my unit/cpu.cfs_period_us": "100000\n",
    "/acct/my unit/cpuacct.usage": "2000000\n",
  });
  expect(quotas).toEqual([{ cgroup: "/cg cpu/my unit", cpus: 0.25, usedMs: 2 }]);
});

test("a quota without its usage, and a system without cgroups, have no quotas", () => {
  expect(quotasIn({ "/proc/self/cgroup": "0::/\n", "/proc/self/mountinfo": v2Mount, "/sys/fs/cgroup/cpu.max": "1000 100000" })).toEqual([]);
  expect(quotasIn({})).toEqual([]);
});
