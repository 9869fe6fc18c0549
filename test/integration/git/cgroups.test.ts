import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { Cgroups } from "../../../src/git/index.ts";
import { DirectSpawner } from "../../../src/git/processes/direct-spawner.ts";
import { defaultProcessGateOptions, ProcessGate } from "../../../src/git/processes/process-gate.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { runChecks } from "../../../src/server/index.ts";
import { readAll } from "../../support/base/read-all.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

test("where cgroups can be created but no process arrives in them, a node serves, warns, and fails status and check", async () => {
  await using mount = await tempDir();
  await using nodes = await ServerFixture.open();
  mkdirSync(join(mount.path, "memory"));
  const env = { GITALY_CGROUPS_MOUNTPOINT: mount.path, GITALY_CGROUPS_REPOSITORIES_COUNT: "1", GITALY_CGROUPS_MEMORY_BYTES: "1GiB" };
  const { server, log } = await nodes.start("a", {}, { env });
  await server.whenReady(neverAborted);
  await using client = new GitalyClient({ addresses: `grpc://${server.info.grpc}` });

  const failure = expect.objectContaining({ name: "cgroups", ok: false, message: expect.stringContaining("a process did not arrive") });
  expect((await client.cluster.status({})).checks).toContainEqual(failure);
  expect(log).toContainEqual(expect.stringMatching(/"warn".*\[cgroups\] has no effect/));
  const checks = runChecks(nodes.config("b", {}, env));
  expect([(await checks.next()).value, (await checks.next()).value]).toContainEqual(failure);
  await checks.return(undefined);
});

test("git joins its cgroup; if it cannot, it fails and is reported, and later processes run until the cgroup is repaired", async () => {
  await using mount = await tempDir();
  await using spawner = new DirectSpawner();
  mkdirSync(join(mount.path, "memory"));
  const path = `/gitaly/gitaly-${process.pid}/repos-0`;
  const dir = join(mount.path, "memory", path);
  const kernel = {
    read: () => `1 1 0:1 / ${mount.path}/memory rw - cgroup cgroup rw,memory`,
    cgroupsOfChild: async () => `4:memory:${path}`,
  };
  const limits = { memoryBytes: 2 ** 30, cpuShares: 0, cpuQuotaUs: 0 };
  const options = {
    ...limits,
    mountpoint: mount.path,
    hierarchyRoot: "gitaly",
    repositories: { ...limits, count: 1, maxCgroupsPerRepo: 1 },
  };
  const deps = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics };
  const cgroups = await Cgroups.open(options, { ...deps, kernel });
  const gate = new ProcessGate(defaultProcessGateOptions, { ...deps, spawner, program: { path: "git" }, cgroups });
  const runGit = async () => {
    await using child = await gate.start({ command: "version", flags: [] }, neverAborted);
    await readAll(child.stdout);
    return (await child.exited).code;
  };

  expect(await runGit()).toBe(0);
  expect(readFileSync(join(dir, "cgroup.procs"), "utf8")).toMatch(/^\d+\n$/);
  rmSync(dir, { recursive: true });
  expect([await runGit(), await runGit(), existsSync(dir)]).toEqual([125, 0, false]);
  expect(cgroups?.problem).toContain(`cannot move a process to ${dir}`);
  await cgroups?.task.runOnce();
  expect([await runGit(), cgroups?.problem, readdirSync(dir)]).toEqual([0, "", ["cgroup.procs", "memory.limit_in_bytes"]]);
});
