import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { packageRoot, packageVersion } from "../../src/base/index.ts";
import { expectExportsToLoad, expectRoundTrip, installTimeoutMs } from "../release/install-checks.ts";
import { UserProject } from "../release/user-project.ts";
import { git } from "../support/git/stock-git.ts";

let project: UserProject;

beforeAll(async () => {
  project = await UserProject.create();
  await git("init", "--bare", "--initial-branch=main", join(project.dir, "source.git"));
  await git("-C", packageRoot, "push", "--quiet", join(project.dir, "source.git"), "HEAD:refs/heads/main");
  await project.adoptFiles();
});
afterEach(() => project.stopNodes());
afterAll(() => project[Symbol.asyncDispose]());

describe("installed from a git URL, which sees only committed work,", () => {
  let warnings: string;
  beforeAll(async () => {
    warnings = await project.install(`git+file://${project.dir}/source.git`);
  }, installTimeoutMs);

  test("npm does not warn about the version of Node", () => {
    expect(warnings).not.toContain("EBADENGINE");
  });

  test("all five exports load", () => expectExportsToLoad(project, "node"));

  test("three nodes join; stock git pushes this project's history through one and clones it through another", async () => {
    const first = await project.serve("a");
    const joining = ["--join-addr", `http://${first.grpc}`];
    const [second, third] = await Promise.all([project.serve("b", joining), project.serve("c", joining)]);
    const members = async () => {
      const { stdout } = await project.run(project.command, "members", "--json", "--addr", `http://${third.grpc}`);
      return (JSON.parse(stdout) as { status: string; version: string }[]).map(({ status, version }) => `${status} ${version}`);
    };
    await expect.poll(members).toEqual(Array(3).fill(`ready ${packageVersion}`));
    await expectRoundTrip(project, second, third);
  });
});
