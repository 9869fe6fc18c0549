import { expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { type DecidedRing, firstDecided } from "../../../../src/cluster/membership/ring-settings.ts";
import { settleRing } from "../../../../src/cluster/membership/settle-ring.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

test("missing ring settings become the defaults after a minute with peers, and never while the node is alone", async () => {
  const clock = new SimClock();
  const membership = {
    ring: { replicas: 2 } as DecidedRing,
    alone: true,
    inherit: (theirs: DecidedRing) => {
      membership.ring = firstDecided(membership.ring, theirs);
    },
  };
  const settling = settleRing({ clock, membership }, neverAborted);
  await clock.advance(120_000);
  membership.alone = false;
  await clock.advance(59_000);
  expect(membership.ring).toEqual({ replicas: 2 });
  await clock.advance(1000);
  await settling;
  expect(membership.ring).toEqual({ replicas: 2, hashSeed: 0n });
});
