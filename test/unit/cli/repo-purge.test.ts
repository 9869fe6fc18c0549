import { expect, test } from "vitest";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { fakeConnect } from "../../support/cli/fake-cluster.ts";

const line = `repo purge a.git ${"a".repeat(40)}`;

test("a purge needs an object and a confirmation before it connects", async () => {
  expect(await runFakeCli("repo purge a.git --yes")).toMatchObject({ code: 2, stderr: expect.stringContaining("no object to purge") });
  expect(await runFakeCli(line)).toMatchObject({ code: 2, stderr: expect.stringContaining("add --yes") });
  expect(await runFakeCli(line, { isTerminal: true, answer: "n" })).toMatchObject({ code: 1, stderr: "gitaly: nothing purged\n" });
});

test("the request of a long command may take as long as the command", async () => {
  const deadlines: (number | undefined)[] = [];
  const connect = (_address: string, _token: unknown, _tls: unknown, deadlineMs?: number) => {
    deadlines.push(deadlineMs);
    throw new Error("no node");
  };
  for (const command of [`${line} --yes`, "repo gc a.git", "repo info a.git"]) await runFakeCli(command, { deps: { connect } });
  expect(deadlines).toEqual([6 * 3_600_000, 6 * 3_600_000, undefined]);
});

test("one deleted file is counted in the singular", async () => {
  const purgeObjects = async () => ({ deletedFiles: 1, notFound: [], holders: [], problems: [] });
  const deps = { connect: fakeConnect({ cluster: { purgeObjects } }) };
  expect((await runFakeCli(`${line} --yes`, { deps })).stdout).toContain("deleted 1 file;");
});

test("a purge says if the bucket keeps what it deleted", async () => {
  const purgeObjects = async () => ({ deletedFiles: 1, notFound: [], holders: [], problems: [], keptBy: "soft delete" });
  const deps = { connect: fakeConnect({ cluster: { purgeObjects } }) };
  expect((await runFakeCli(`${line} --yes`, { deps })).stdout).toContain("stay recoverable, because the bucket has soft delete");
});
