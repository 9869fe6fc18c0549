import { expect, test } from "vitest";
import { startDeadline } from "../../../../src/base/index.ts";
import { confirmDrain } from "../../../../src/cluster/membership/confirm-drain.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { memberInfo, memberView } from "../../../support/cluster/member-view.ts";

test("a drain is confirmed over gossip's TCP port or over gRPC, and names the live peers that confirm neither", async () => {
  const clock = new SimClock();
  const names = ["self", "tcp", "grpc", "late", "stale", "silent", "dying"];
  const others = [memberInfo("failed", { status: "failed" }), memberInfo("foreign", { grpcAddress: "" })];
  const views = { current: memberView("self", [...names.map((name) => memberInfo(name)), ...others], []) };
  const startMs = clock.monotonic();
  using deadline = startDeadline(clock, 10_000);
  const confirming = confirmDrain(
    {
      clock,
      views,
      pushPull: async ({ name }, signal) => {
        if (name !== "tcp") await clock.sleep(1e9, signal);
      },
      ownStatusAt: async ({ name }) => {
        if (name === "grpc" || (name === "late" && clock.monotonic() - startMs > 5000)) return "draining";
        if (name === "stale" || name === "late") return "ready";
        throw new Error("no response");
      },
    },
    deadline.signal,
  );
  await clock.advance(3000);
  views.current = { ...views.current, members: views.current.members.filter(({ name }) => name !== "dying") };
  await clock.advance(7000);
  expect(await confirming).toEqual(["stale", "silent"]);
});
