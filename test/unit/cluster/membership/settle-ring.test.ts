import { expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { defaultRingTask } from "../../../../src/cluster/membership/default-ring.ts";
import { type DecidedRing, firstDecided } from "../../../../src/cluster/membership/ring-settings.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { noJitter } from "../../../support/base/sim-random.ts";

test("missing ring settings become the defaults after a minute with peers, and never while the node is alone", async () => {
  const clock = new SimClock();
  const membership = {
    ring: { replicas: 2 } as DecidedRing,
    alone: true,
    inherit: (theirs: DecidedRing) => {
      membership.ring = firstDecided(membership.ring, theirs);
    },
  };
  void defaultRingTask(membership, { clock, random: noJitter, logger: silentLogger }).run(neverAborted);
  await clock.advance(120_000);
  membership.alone = false;
  await clock.advance(59_000);
  expect(membership.ring).toEqual({ replicas: 2 });
  await clock.advance(1000);
  expect(clock.pending).toBe(0);
  expect(membership.ring).toEqual({ replicas: 2, hashSeed: 0n });
});
