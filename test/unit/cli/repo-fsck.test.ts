import { expect, test } from "vitest";
import { CodedError } from "../../../src/base/index.ts";
import type { CliClient } from "../../../src/cli/client.ts";
import { runFakeCli, StandingClock } from "../../support/cli/fake-cli.ts";
import { fakeConnect, fakeRepository } from "../../support/cli/fake-cluster.ts";

const notFound = new CodedError("not_found", "repository not found");

/** Runs a command on repositories whose paths say what their check finds. Each check takes 6 s. */
function run(line: string, paths: readonly string[] = []) {
  const clock = new StandingClock();
  const cluster: Partial<CliClient["cluster"]> = {
    async *listRepositories({ scanStore }) {
      if (!scanStore && paths.includes("uncataloged")) throw new CodedError("database_unavailable", "the database is down");
      yield { repositories: paths.map((path) => fakeRepository(path)), paginationCursor: null };
    },
    async *listGenerations({ repository }) {
      if (repository?.relativePath !== "removed") throw notFound;
      yield {
        changes: [
          {
            generation: "2",
            kind: "remove",
            actor: "",
            node: "",
            writtenAtMs: "0",
            refs: [],
            collected: false,
            previousGeneration: "0",
            omitsLosses: false,
          },
        ],
      };
    },
    async checkRepository({ repository, repair }) {
      clock.advance(6000);
      const path = repository?.relativePath;
      if (path === "removed" || path === "vanished") throw notFound;
      if (path === "failing") throw new CodedError("store_unavailable", "the object store timed out");
      const damage = path === "damaged" ? ["the store lacks x"] : [];
      return { problems: repair ? [] : damage, repairs: repair ? damage : [], repairedFiles: 0, generations: 2, artifacts: 3 };
    },
  };
  return runFakeCli(line, { deps: { clock, connect: fakeConnect({ cluster }) } });
}

test("repo fsck fails while damage remains, and succeeds once --repair has removed it", async () => {
  expect(await run("repo fsck damaged")).toMatchObject({ code: 1, stdout: expect.stringContaining("damaged has 1 problem") });
  expect(await run("repo fsck damaged --repair")).toMatchObject({
    code: 0,
    stdout: "the store lacks x\ndamaged is repaired: 2 generations, 3 Git files in the store\n",
  });
});

test("repo fsck --all shows progress, skips a removed repository, and sums up", async () => {
  const { code, stdout, stderr } = await run("repo fsck --all --repair", ["damaged", "removed", "sound"]);
  expect(code).toBe(0);
  expect(stdout).toMatch(/damaged is repaired.*\n2 checked: 1 sound, 1 repaired, 0 with problems\n$/);
  expect(stderr).toBe("gitaly: 1 of 3 repositories checked\ngitaly: 2 of 3 repositories checked\n");
});

test.each(["damaged", "failing", "vanished"])("repo fsck --all goes on after a %s repository, and fails", async (path) => {
  const { code, stdout } = await run("repo fsck --all --json", [path, "sound"]);
  expect(code).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject([{ problems: [expect.any(String)] }, { relative_path: "sound", problems: [] }]);
});

test.each(["repo fsck", "repo fsck a.git --all"])("%s is a usage error", async (line) => {
  expect(await run(line)).toMatchObject({ code: 2, stderr: expect.stringContaining("either a repository or --all") });
});

test("repo fsck --all checks the store's repositories while the catalog is down, and fails", async () => {
  expect(await run("repo fsck --all", ["uncataloged"])).toMatchObject({
    code: 1,
    stdout: "1 checked: 1 sound, 0 repaired, 0 with problems\n",
    stderr: expect.stringContaining("the database is down"),
  });
});
