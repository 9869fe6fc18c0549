import { expect, test } from "vitest";
import type { SetPlacementRequest } from "../../../src/proto/gen/gitaly_gossip/v1/SetPlacementRequest.ts";
import type { SetSymbolicRefRequest } from "../../../src/proto/gen/gitaly_gossip/v1/SetSymbolicRefRequest.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { fakeConnect } from "../../support/cli/fake-cluster.ts";

test("repo set changes the default branch, and says when there is no such branch", async () => {
  const set: unknown[] = [];
  const setDefaultBranch = async ({ defaultBranch }: { defaultBranch?: unknown }) => {
    set.push(String(defaultBranch));
    return { exists: false };
  };
  const deps = { connect: fakeConnect({ cluster: { setDefaultBranch } }) };
  const people = await runFakeCli("repo set a.git --default-branch refs/heads/trunk", { deps });
  expect(people.stdout).toMatch(/^the default branch of a.git is trunk; it has no such branch yet/);
  const { stdout } = await runFakeCli("repo set a.git --default-branch trunk --json", { deps });
  expect(JSON.parse(stdout)).toEqual({ relative_path: "a.git", default_branch: "trunk", branch_exists: false });
  expect(set).toEqual(["trunk", "trunk"]);
});

test("repo set makes and removes a symbolic ref; short names are those of branches", async () => {
  const set: string[] = [];
  const setSymbolicRef = async ({ symbolicRef }: SetSymbolicRefRequest) => {
    set.push(`${symbolicRef?.name} ${symbolicRef?.target}`);
    return { exists: set.length === 1 };
  };
  const run = (ref: string, ...more: string[]) =>
    runFakeCli(["repo", "set", "a.git", "--symbolic-ref", ref, ...more], {
      deps: { connect: fakeConnect({ cluster: { setSymbolicRef } }) },
    });
  expect((await run("master=main")).stdout).toBe("in a.git, refs/heads/master points to refs/heads/main\n");
  expect((await run("refs/remotes/origin/HEAD=refs/heads/dev")).stdout).toContain("points to refs/heads/dev; that does not exist yet");
  expect((await run("master=")).stdout).toBe("in a.git, refs/heads/master is no longer a symbolic ref\n");
  expect(JSON.parse((await run("master=", "--json")).stdout)).toEqual({
    relative_path: "a.git",
    symbolic_ref: "refs/heads/master",
    target: null,
  });
  expect(set).toEqual([
    "refs/heads/master refs/heads/main",
    "refs/remotes/origin/HEAD refs/heads/dev",
    "refs/heads/master ",
    "refs/heads/master ",
  ]);
  for (const bad of ["master", "=main", ""])
    expect(await run(bad)).toMatchObject({ code: 2, stderr: expect.stringContaining("master=main") });
});

test("repo set changes how many nodes serve a repository, and where", async () => {
  const set: SetPlacementRequest[] = [];
  const setPlacement = async ({ replicas, zone }: SetPlacementRequest) => {
    set.push({ ...(replicas !== undefined && { replicas }), ...(zone && { zone }) });
    return { owners: [] };
  };
  const run = (args: string) => runFakeCli(`repo set a.git ${args}`, { deps: { connect: fakeConnect({ cluster: { setPlacement } }) } });
  const cases: readonly [string, SetPlacementRequest, string, object][] = [
    ["--replicas 3", { replicas: 3 }, "on 3 nodes", { replicas: 3 }],
    ["--replicas default", { replicas: 0 }, "on as many nodes as the cluster's default", { replicas: null }],
    ["--zone eu", { zone: { name: "eu", pinned: true } }, "only in zone eu", { zone: "eu", zone_pinned: true }],
    ["--prefer-zone eu", { zone: { name: "eu", pinned: false } }, "first in zone eu", { zone: "eu", zone_pinned: false }],
    ["--no-zone --replicas 2", { replicas: 2, zone: {} }, "on 2 nodes, in any zone", { replicas: 2, zone: null, zone_pinned: false }],
  ];
  for (const [args, request, line, json] of cases) {
    expect((await run(args)).stdout).toBe(`a.git is served ${line}\n`);
    expect(JSON.parse((await run(`${args} --json`)).stdout)).toEqual({ relative_path: "a.git", ...json });
    expect(set.splice(0)).toEqual([request, request]);
  }
  for (const bad of ["--replicas 0", "--replicas 1e3", "--replicas many", "--zone eu --prefer-zone us", "--zone="]) {
    expect(await run(bad)).toMatchObject({ code: 2 });
  }
  expect(set).toEqual([]);
});

test("a new placement says which owners are warm, and why one is not", async () => {
  const owners = [
    { node: "n1", problem: "" },
    { node: "n2", problem: "its status is suspect" },
  ];
  const deps = { connect: fakeConnect({ cluster: { setPlacement: async () => ({ owners }) } }) };
  expect((await runFakeCli("repo set a.git --replicas 2", { deps })).stdout).toBe(
    "a.git is served on 2 nodes\n  n1 has it cached\n  n2 is not warm yet: its status is suspect\n",
  );
  const { stdout } = await runFakeCli("repo set a.git --replicas 2 --json", { deps });
  expect(JSON.parse(stdout).owners).toMatchObject([{ warm: true }, { node: "n2", warm: false }]);
});
