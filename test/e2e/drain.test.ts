import { expect, test } from "vitest";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { gitaly, withoutDatabase } from "../support/server/gitaly-process.ts";

test("gitaly drain stops a node with all its processes, and the others know that it has left", async () => {
  await using cluster = new ScratchCluster({ ...withoutDatabase, GITALY_DRAIN_LINGER: "100ms" });
  const first = await cluster.start("n1");
  const second = await cluster.start("n2", ["--processes", "2"]);
  const names = async (wanted: string) => {
    const members = await cluster.json<{ name: string; status: string }[]>(first, "members");
    return members.filter(({ status }) => status === wanted).map(({ name }) => name);
  };
  await expect.poll(() => names("ready")).toHaveLength(3);
  const before = await names("ready");
  const { code, stdout, stderr } = await gitaly(["drain", "--addr", `http://${second.facts.grpc}`]);
  expect([code, stdout]).toEqual([0, `${second.facts.node} has finished its calls and stops\n`]);
  expect(stderr).toContain(`${second.facts.node}: handing over repositories`);
  // No signal is sent: the process ends by itself.
  expect(await second.stop("SIGCONT")).toBe(0);
  await expect.poll(() => names("left")).toEqual(before.filter((name) => name !== first.facts.node));
  expect((await gitaly(["drain", "--addr", `http://${second.facts.grpc}`])).code).toBe(1);
});
