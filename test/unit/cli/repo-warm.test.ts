import { expect, test } from "vitest";
import type { CliClient } from "../../../src/cli/client.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { fakeConnect, fakeMember } from "../../support/cli/fake-cluster.ts";

/** `a.git` belongs to n1 and n2, all others to n2. */
function cluster(problem = "") {
  const asked: Record<string, string[]> = {};
  const dialled: string[] = [];
  const owner = (name: string) => ({ name, grpcAddress: `${name}:8075`, httpUrl: "", zone: "", weight: 1, siteHash: "", cost: 1 });
  const calls: Partial<CliClient["cluster"]> = {
    listMembers: async () => ({ members: [fakeMember("n1"), fakeMember("n2", { grpcTls: true })], ringFingerprint: "" }),
    route: async ({ repository }) => {
      const owners = repository?.relativePath === "a.git" ? [owner("n1"), owner("n2")] : [owner("n2")];
      const more = { usualReplicas: owners.length, zone: "", zonePinned: false };
      return { owners, replicas: owners.length, ringFingerprint: "", repositoryHash: "", ...more };
    },
  };
  const connect = fakeConnect({ cluster: calls }, dialled);
  return {
    asked,
    connect: (...args: Parameters<typeof connect>) => {
      const client = connect(...args);
      const warmRepositories: CliClient["cluster"]["warmRepositories"] = async function* ({ repositories = [] }) {
        const paths = repositories.map(({ relativePath = "" }) => relativePath);
        asked[args[0]] = paths;
        for (const relativePath of paths) {
          const failed = relativePath === "a.git" ? problem : "";
          yield { relativePath, fetchedBytes: args[0].includes("n1") ? "0" : "2048", problem: failed };
        }
      };
      return { ...client, cluster: { ...client.cluster, warmRepositories } };
    },
  };
}

test("repo warm asks every owner for its repositories, in the given order, and says what each fetched", async () => {
  const { asked, connect } = cluster();
  const { code, stdout } = await runFakeCli("repo warm b.git a.git b.git", { deps: { connect } });
  expect(code).toBe(0);
  expect(asked).toEqual({ "grpcs://n2:8075": ["b.git", "a.git"], "grpc://n1:8075": ["a.git"] });
  expect(
    stdout
      .split("\n")
      .sort()
      .filter((line) => line !== ""),
  ).toEqual([
    "REPOSITORY  NODE  RESULT",
    "a.git       n1    already cached",
    "a.git       n2    fetched 2.0 KiB",
    "b.git       n2    fetched 2.0 KiB",
  ]);
});

test("repo warm fails if an owner could not fetch a repository", async () => {
  const { connect } = cluster("repository not found");
  const { code, stdout } = await runFakeCli("repo warm a.git b.git --json", { deps: { connect } });
  expect(code).toBe(1);
  expect(JSON.parse(stdout)).toContainEqual({ relative_path: "a.git", node: "n1", fetched_bytes: 0, problem: "repository not found" });
});
