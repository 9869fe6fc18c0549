import { expect, test } from "vitest";
import { FormatPins } from "../../../../src/cluster/membership/format-pins.ts";
import type { MemberInfo, MemberView } from "../../../../src/routing/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

const viewOf = (...members: Pick<MemberInfo, "name" | "status" | "pinnedFormat">[]) => ({ members }) as unknown as MemberView;

test("the lowest pin applies, and ends an hour after its node has gone, whether or not gossip remembers the node", async () => {
  const clock = new SimClock();
  const pins = new FormatPins([], clock);
  const a = { name: "a", status: "ready", pinnedFormat: 7 } as const;
  pins.update(viewOf(a, { name: "b", status: "suspect", pinnedFormat: 4 }));
  await clock.advance(7_200_000);
  pins.update(viewOf(a, { name: "b", status: "failed", pinnedFormat: 4 }));
  await clock.advance(3_599_999);
  pins.update(viewOf(a));
  const restarted = new FormatPins(pins.all, clock);
  restarted.update(viewOf(a));
  expect([pins.lowest?.node, restarted.lowest?.node]).toEqual(["b", "b"]);
  await clock.advance(1);
  expect([pins.lowest?.node, restarted.lowest?.node]).toEqual(["a", "a"]);
});
