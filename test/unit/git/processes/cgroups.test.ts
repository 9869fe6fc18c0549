import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { systemRandom } from "../../../../src/base/index.ts";
import { Cgroups, type CgroupsOptions } from "../../../../src/git/processes/cgroups.ts";
import { readKernelFile } from "../../../../src/git/processes/kernel-files.ts";
import { confine, failedToJoin } from "../../../../src/git/processes/resource-limits.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";

const parent = `gitaly-${process.pid}`;

/** Plain directories as cgroups. The test process arrives in the first repository cgroup, or stays in `childIn`. */
async function open(mountpoint: string, repositories: Partial<CgroupsOptions["repositories"]> = {}, childIn?: string) {
  const logger = { ...silentLogger, warn: vi.fn() };
  const options = {
    mountpoint,
    hierarchyRoot: "gitaly",
    memoryBytes: 4000,
    cpuShares: 1024,
    cpuQuotaUs: 0,
    repositories: { count: 100, maxCgroupsPerRepo: 1, memoryBytes: 2000, cpuShares: 0, cpuQuotaUs: 50_000, ...repositories },
  };
  const v1 = ["cpu", "memory"].map((name) => `1 1 0:1 / ${mountpoint}/${name} rw - cgroup cgroup rw,${name}\n`);
  const mounts = `${v1.join("")}1 1 0:1 / ${mountpoint} rw - cgroup2 cgroup2 rw\n`;
  const kernel = {
    read: (path: string) => (path === "/proc/self/mountinfo" ? mounts : readKernelFile(path)),
    cgroupsOfChild: async () => ["cpu", "memory", ""].map((name) => `0:${name}:${childIn ?? `/gitaly/${parent}/repos-0`}\n`).join(""),
  };
  const cgroups = (await Cgroups.open(options, { clock: new SimClock(), random: systemRandom, logger, kernel })) as Cgroups;
  return { cgroups, logger };
}

/** Makes `mountpoint` look like cgroup v2, with these controllers in the hierarchy's root. Returns that root. */
function mountV2(mountpoint: string, controllers = "cpu memory\n"): string {
  const root = join(mountpoint, "gitaly");
  mkdirSync(root);
  for (const dir of [mountpoint, root]) writeFileSync(join(dir, "cgroup.controllers"), controllers);
  return root;
}

function filesIn(dir: string): Record<string, string> {
  const paths = readdirSync(dir, { recursive: true, encoding: "utf8" }).filter((path) => statSync(join(dir, path)).isFile());
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(dir, path), "utf8")]));
}

test("cgroup v1 gets Gitaly's layout and limits, in one hierarchy per controller", async () => {
  await using mount = await tempDir();
  for (const controller of ["cpu", "memory"]) mkdirSync(join(mount.path, controller));
  expect((await open(mount.path)).cgroups.problem).toBe("");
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
  mountV2(mount.path);
  const [dead, live] = [`gitaly-${spawnSync("true").pid}`, `gitaly-${process.ppid}`];
  for (const name of [dead, live]) mkdirSync(join(mount.path, "gitaly", name, "repos-7"), { recursive: true });
  expect((await open(mount.path)).cgroups.problem).toBe("");
  expect(readdirSync(join(mount.path, "gitaly")).sort()).toEqual(["cgroup.controllers", "cgroup.subtree_control", parent, live].sort());
  expect(filesIn(join(mount.path, "gitaly"))).toEqual({
    "cgroup.controllers": "cpu memory\n",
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
  mountV2(mount.path);
  const { cgroups } = await open(mount.path, { maxCgroupsPerRepo: 2 });
  const filesOf = (repository: string) => [...new Set(Array.from({ length: 64 }, () => cgroups.procsFiles(repository)).flat())];
  const files = filesOf("a.git");
  expect(files).toHaveLength(2);
  expect(filesOf("b.git")).not.toContain(files[0]);
  const { file, args } = confine({ file: "cat", args: files }, 2 ** 30, files);
  const { pid, stdout } = spawnSync(file, args, { encoding: "utf8" });
  expect(stdout).toBe(`${pid}\n${pid}\n`);
});

test.each([
  ["there is no cgroup file system", undefined, undefined, "ENOENT"],
  ["a controller is missing", "cpu pids\n", undefined, "the memory controller is not available"],
  ["the test process stays where it was", "cpu memory\n", "/system.slice/gitaly.service", "did not arrive"],
])("if %s, the node warns once, and git runs without cgroups", async (_case, controllers, childIn, reason) => {
  await using mount = await tempDir();
  if (controllers) mountV2(mount.path, controllers);
  const { cgroups, logger } = await open(mount.path, {}, childIn);
  await cgroups.task.runOnce();
  expect(cgroups.problem).toMatch(new RegExp(`has no effect: .*${reason}`));
  expect(logger.warn).toHaveBeenCalledTimes(1);
  expect(cgroups.procsFiles("a.git")).toEqual([]);
});

test.each([
  [
    "moves itself and its neighbours to a leaf, and disables the controllers at its end",
    `1\n0\n${process.pid}\n`,
    `1\n${process.pid}\n`,
    "-cpu -memory",
  ],
  ["moves nothing if it is elsewhere", "1\n", undefined, "+cpu +memory"],
])("in a delegated cgroup, the node %s", async (_what, procs, moved, controlAtEnd) => {
  await using mount = await tempDir();
  const root = mountV2(mount.path);
  writeFileSync(join(root, "cgroup.type"), "domain\n");
  writeFileSync(join(root, "cgroup.procs"), procs);
  const { cgroups } = await open(mount.path);
  expect(filesIn(root)["node/cgroup.procs"]).toBe(moved);
  cgroups[Symbol.dispose]();
  expect(filesIn(root)["cgroup.subtree_control"]).toBe(controlAtEnd);
});

test("cgroups that vanish are reported, and come back with their limits", async () => {
  await using mount = await tempDir();
  const root = mountV2(mount.path);
  const { cgroups } = await open(mount.path);
  const before = filesIn(root);
  rmSync(join(root, parent), { recursive: true });

  const { file, args } = confine({ file: "echo", args: ["ran"] }, 2 ** 30, cgroups.procsFiles("a.git"));
  expect(cgroups.problem).toContain("cannot be created");
  const { status, stdout, stderr } = spawnSync(file, args, { encoding: "utf8" });
  expect([stdout, failedToJoin({ code: status ?? undefined, stderr, signal: undefined, problem: undefined })]).toEqual(["", true]);

  await cgroups.task.runOnce();
  expect([cgroups.problem, filesIn(root)]).toEqual(["", before]);
});

test.runIf(process.platform === "linux")("git has the highest score for the OOM killer", () => {
  const { file, args } = confine({ file: "cat", args: ["/proc/self/oom_score_adj"] }, 2 ** 30, []);
  expect(spawnSync(file, args, { encoding: "utf8" }).stdout).toBe("1000\n");
});
