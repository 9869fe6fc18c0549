import { expect, test } from "vitest";
import type { CliClient } from "../../../src/cli/client.ts";
import type { PreviewRingRequest } from "../../../src/proto/gen/gitaly_gossip/v1/PreviewRingRequest.ts";
import type { PreviewRingResponse__Output } from "../../../src/proto/gen/gitaly_gossip/v1/PreviewRingResponse.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { fakeConnect } from "../../support/cli/fake-cluster.ts";

const moves = [
  { relativePath: "big.git", sizeBytes: "3145728", from: ["n1"], to: ["n4"] },
  { relativePath: "a.git", sizeBytes: "1024", from: ["n2", "n1"], to: ["n4", "n3"] },
];
const unmoved = { gainedRepositories: "0", gainedBytes: "0", lostRepositories: "0", lostBytes: "0" };
const summary: PreviewRingResponse__Output["summary"] = {
  repositories: "9",
  movedRepositories: "2",
  movedBytes: "3147776",
  nodes: [
    { ...unmoved, name: "n1", weight: 0, repositoriesBefore: "2", repositoriesAfter: "0", lostRepositories: "2", lostBytes: "3146752" },
    {
      ...unmoved,
      name: "n4",
      weight: 1.5,
      repositoriesBefore: "0",
      repositoriesAfter: "2",
      gainedRepositories: "2",
      gainedBytes: "3146752",
    },
  ],
};

async function preview(command: string, pages = [moves.slice(0, 1), moves.slice(1)]) {
  const asked: PreviewRingRequest[] = [];
  const previewRing: CliClient["cluster"]["previewRing"] = async function* (request) {
    asked.push(request);
    for (const page of pages) yield { moves: page, summary: null };
    yield { moves: [], summary };
  };
  return { ...(await runFakeCli(command, { deps: { connect: fakeConnect({ cluster: { previewRing } }) } })), asked };
}

test("preview asks for the given changes, also of nodes whose names contain a port", async () => {
  const { asked } = await preview("preview --add n4:8075 --add n5=.5@eu --remove n1:8075 --weight n2:8075=2");
  expect(asked).toEqual([
    {
      added: [
        { name: "n4:8075", weight: 1, zone: "" },
        { name: "n5", weight: 0.5, zone: "eu" },
      ],
      removed: ["n1:8075"],
      reweighted: [{ name: "n2:8075", weight: 2, zone: "" }],
      listAll: false,
    },
  ]);
});

test("preview for people has the sums, each node, and the largest repositories", async () => {
  const { code, stdout } = await preview("preview --add n4=1.5 --remove n1");
  expect(code).toBe(0);
  expect(stdout.split("\n")).toEqual([
    "2 of 9 repositories would move; their new owners would fetch 3.0 MiB",
    "",
    "NODE  WEIGHT  REPOSITORIES  GETS        GIVES",
    "n1    -       2 -> 0        -           2, 3.0 MiB",
    "n4    1.5     0 -> 2        2, 3.0 MiB  -",
    "",
    "the largest:",
    "REPOSITORY  SIZE     FROM   TO",
    "big.git     3.0 MiB  n1     n4",
    "a.git       1.0 KiB  n2,n1  n4,n3",
    "",
  ]);
});

test("preview --all lists each repository as it comes", async () => {
  const { stdout, asked } = await preview("preview --all --remove n1");
  expect(asked[0]).toMatchObject({ listAll: true });
  expect(stdout.split("\n").slice(0, 4)).toEqual([
    "big.git  3.0 MiB  n1  n4",
    "a.git  1.0 KiB  n2,n1  n4,n3",
    "",
    "2 of 9 repositories would move; their new owners would fetch 3.0 MiB",
  ]);
});

test.each([
  { pages: undefined, count: 2 },
  { pages: [], count: 0 },
])("preview --json is one object with $count moves", async ({ pages, count }) => {
  const { stdout } = await preview("preview --json --remove n1", pages);
  const printed = JSON.parse(stdout) as { moves: unknown[] };
  expect(printed).toMatchObject({
    repositories: 9,
    moved_repositories: 2,
    moved_bytes: 3147776,
    nodes: [{ name: "n1", weight: 0, repositories_before: 2, repositories_after: 0, lost_bytes: 3146752 }, { name: "n4" }],
  });
  expect(printed.moves).toHaveLength(count);
  if (count > 0) expect(printed.moves[0]).toEqual({ relative_path: "big.git", size_bytes: 3145728, from: ["n1"], to: ["n4"] });
});

test.each(["preview", "preview --weight n1", "preview --add n1=x", "preview --weight n1=1=2", "preview --add =1"])(
  "%s is refused",
  async (command) => {
    const { code, asked } = await preview(command);
    expect([code, asked]).toEqual([2, []]);
  },
);
