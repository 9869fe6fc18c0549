import { expect, test } from "vitest";
import { CodedError, neverAborted, systemClock } from "../../../../src/base/index.ts";
import { type CopyHolder, CopyHolders } from "../../../../src/repository/clustered/repair/copy-holders.ts";

function cluster() {
  const calls: string[] = [];
  const node = (name: string, has: readonly string[] | "down"): CopyHolder => ({
    name,
    async checkCopies(_, { artifacts }) {
      calls.push(`${name} ${artifacts.join()}`);
      if (has === "down") throw new CodedError("node_unavailable", "connection refused");
      return { problems: [], repairs: [], artifacts: artifacts.filter((artifact) => has.includes(artifact)) };
    },
  });
  const peers = [node("down", "down"), node("n2", ["x"]), node("n3", ["x", "y"])];
  return { calls, nodes: new CopyHolders("a.git", node("own", []), peers, systemClock) };
}

test("a peer that fails is asked once, and is named", async () => {
  const { calls, nodes } = cluster();
  expect(await nodes.checkRecords(true, neverAborted)).toEqual({ problems: [], repairs: [] });
  await nodes.findArtifacts(["x"], true, neverAborted);
  expect(calls.filter((call) => call.startsWith("down"))).toHaveLength(1);
  expect(nodes.failures(false)).toEqual(["node down could not be searched for copies: connection refused"]);
});

test.each([
  [false, "n3 x,y,z"],
  [true, "n3 y,z"],
])("every node keeps its copy, but only one uploads it (repair: %s)", async (repair, lastCall) => {
  const { calls, nodes } = cluster();
  expect(Object.fromEntries(await nodes.findArtifacts(["x", "y", "z"], repair, neverAborted))).toEqual({ x: "n2", y: "n3" });
  expect(calls.at(-1)).toBe(lastCall);
});

test("a peer of a version without checks is named only on request", async () => {
  const old = { name: "old", checkCopies: () => Promise.reject(new CodedError("not_built_yet", "unknown method")) };
  const nodes = new CopyHolders("a.git", undefined, [old], systemClock);
  await nodes.checkRecords(false, neverAborted);
  expect([nodes.failures(false), nodes.failures(true)]).toEqual([[], [expect.stringContaining("node old")]]);
});
