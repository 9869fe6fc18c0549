import { expect, test } from "vitest";
import { CodedError } from "../../../src/base/index.ts";
import type { CliClient } from "../../../src/cli/client.ts";
import type { DrainResponse__Output } from "../../../src/proto/gen/gitaly_gossip/v1/DrainResponse.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { fakeConnect } from "../../support/cli/fake-cluster.ts";

type Step = DrainResponse__Output["step"];

function draining(steps: readonly [Step, runningCalls: number][], error?: CodedError, unconfirmedPeers: string[] = []) {
  const drain: CliClient["cluster"]["drain"] = async function* () {
    for (const [step, runningCalls] of steps) yield { node: "n1", step, runningCalls, unconfirmedPeers };
    if (error) throw error;
  };
  return { deps: { connect: fakeConnect({ cluster: { drain } }) } };
}

const unavailable = new CodedError("node_unavailable", "the node is stopping", { node: "n1" });

test("drain names each step once, and ends well when the node has finished its calls", async () => {
  const steps: [Step, number][] = [
    ["STEP_HAND_OVER", 2],
    ["STEP_HAND_OVER", 3],
    ["STEP_LEAVE_RING", 3],
    ["STEP_FINISH_CALLS", 3],
    ["STEP_FINISH_CALLS", 1],
    ["STEP_DONE", 0],
  ];
  const { code, stdout, stderr } = await runFakeCli("drain", draining(steps));
  expect([code, stdout]).toEqual([0, "n1 has finished its calls and stops\n"]);
  expect(stderr.split("\n")).toEqual([
    "n1: handing over repositories",
    "n1: leaving the ring",
    "n1: refusing new calls and finishing those in flight",
    "",
  ]);
  expect(JSON.parse((await runFakeCli("drain --json", draining(steps))).stdout)).toEqual({
    node: "n1",
    drained: true,
    unconfirmed_peers: [],
  });
});

test("drain fails and names the peers that have not confirmed it", async () => {
  const { code, stderr } = await runFakeCli("drain", draining([["STEP_DONE", 0]], undefined, ["n2", "n3"]));
  expect([code, stderr]).toEqual([1, expect.stringContaining("these peers have not confirmed the drain: n2, n3\n")]);
});

test("drain fails if the node cut calls off, and says how many", async () => {
  const { code, stderr } = await runFakeCli("drain", draining([["STEP_FINISH_CALLS", 2]], unavailable));
  expect(code).toBe(1);
  expect(stderr).toContain("gitaly: the node aborted calls that did not finish in time (node: n1, calls: 2)");
});

test("drain fails with the node's own reason if it did not get that far", async () => {
  const { code, stderr } = await runFakeCli("drain", draining([["STEP_HAND_OVER", 2]], unavailable));
  expect(code).toBe(1);
  expect(stderr).toContain("gitaly: the node is stopping");
});
