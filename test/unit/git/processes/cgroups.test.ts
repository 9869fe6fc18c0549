import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { systemRandom } from "../../../../src/base/index.ts";
import { Cgroups, type CgroupsOptions } from "../../../../src/git/processes/cgroups.ts";
import { confine } from "../../../../src/git/processes/resource-limits.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";

const parent = `gitaly-${process.pid}`;

function open(mountpoint: string, repositories: Partial<CgroupsOptions["repositories"]> = {}) {
  const logger = { ...silentLogger, warn: vi.fn() };
  const options = {
    mountpoint,
    hierarchyRoot: "gitaly",
    memoryBytes: 4000,
    cpuShares: 1024,
    cpuQuotaUs: 0,
    repositories: { count: 100, maxCgroupsPerRepo: 1, memoryBytes: 2000, cpuShares: 0, cpuQuotaUs: 50_000, ...repositories },
  };
  return { cgroups: Cgroups.open(options, { random: systemRandom, logger }), logger };
}

function filesIn(dir: string): Record<string, string> {
  const paths = readdirSync(dir, { recursive: true, encoding: "utf8" }).filter((path) => statSync(join(dir, path)).isFile());
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(dir, path), "utf8")]));
}

test("cgroup v1 gets Gitaly's layout and limits, in one hierarchy per controller", async () => {
  await using mount = await tempDir();
  for (const controller of ["cpu", "memory"]) mkdirSync(join(mount.path, controller));
  open(mount.path);
  expect(filesIn(mount.path)).toEqual({
    [`cpu/gitaly/${parent}/cpu.shares`]: "1024",
    [`cpu/gitaly/${parent}/repos-0/cpu.cfs_period_us`]: "100000",
    [`cpu/gitaly/${parent}/repos-0/cpu.cfs_quota_us`]: "50000",
    [`memory/gitaly/${parent}/memory.limit_in_bytes`]: "4000",
    [`memory/gitaly/${parent}/repos-0/memory.limit_in_bytes`]: "2000",
  });
});

test("cgroup v2 gets them in one hierarchy, with the controllers enabled, and loses the cgroups of dead nodes", async () => {
  await using mount = await tempDir();
  writeFileSync(join(mount.path, "cgroup.controllers"), "cpu memory");
  const [dead, live] = [`gitaly-${spawnSync("true").pid}`, `gitaly-${process.ppid}`];
  for (const name of [dead, live]) mkdirSync(join(mount.path, "gitaly", name, "repos-7"), { recursive: true });
  open(mount.path);
  expect(readdirSync(join(mount.path, "gitaly")).sort()).toEqual(["cgroup.subtree_control", parent, live].sort());
  expect(filesIn(join(mount.path, "gitaly"))).toEqual({
    "cgroup.subtree_control": "+cpu +memory",
    [`${parent}/cgroup.subtree_control`]: "+cpu +memory",
    [`${parent}/cpu.weight`]: "39",
    [`${parent}/memory.max`]: "4000",
    [`${parent}/repos-0/cpu.max`]: "50000 100000",
    [`${parent}/repos-0/memory.max`]: "2000",
  });
});

test("a repository uses as many cgroups as allowed, and a process joins its cgroup before it runs", async () => {
  await using mount = await tempDir();
  writeFileSync(join(mount.path, "cgroup.controllers"), "cpu memory");
  const { cgroups } = open(mount.path, { maxCgroupsPerRepo: 2 });
  const filesOf = (repository: string) => [...new Set(Array.from({ length: 64 }, () => cgroups?.procsFiles(repository) ?? []).flat())];
  const files = filesOf("a.git");
  expect(files).toHaveLength(2);
  expect(filesOf("b.git")).not.toContain(files[0]);
  const { file, args } = confine({ file: "cat", args: files }, 2 ** 30, files);
  const { pid, stdout } = spawnSync(file, args, { encoding: "utf8" });
  expect(stdout).toBe(`${pid}\n${pid}\n`);
});

test("without a cgroup file system the node warns and goes on", async () => {
  await using mount = await tempDir();
  const { cgroups, logger } = open(mount.path);
  expect(cgroups).toBeUndefined();
  expect(logger.warn).toHaveBeenCalledWith("cannot create cgroups; [cgroups] has no effect", { error: expect.any(Error) });
});
