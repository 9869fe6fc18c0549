import { expect, test } from "vitest";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { fakeConnect } from "../../support/cli/fake-cluster.ts";

test("a commit with a malformed date is listed with the date that git shows", async () => {
  const author = { name: Buffer.from("a"), date: { seconds: "9223371974719179007" } };
  const commit = {
    async *findCommits() {
      yield { commits: [{ id: "1".repeat(40), author, subject: Buffer.from("s") }] };
    },
  };
  const { stdout } = await runFakeCli("repo log a.git --json", { deps: { connect: fakeConnect({ commit } as never) } });
  expect(JSON.parse(stdout)).toMatchObject([{ time: "1970-01-01T00:00:00.000Z" }]);
});
