import { expect, test } from "vitest";
import type { Generation } from "../../../src/storage/index.ts";
import { Grants } from "../../../src/storage/leases/grants.ts";
import { SimClock } from "../../support/base/sim-clock.ts";

test("a late recall of an earlier generation does not undo that of a later one", () => {
  const lease = { id: "a".repeat(32), termMs: 3000 };
  const second = { path: "a.git", n: 2, digest: "second", holders: [lease] } as unknown as Generation;
  const grants = new Grants(10, new SimClock());
  grants.expect(second, lease.id)();
  expect(grants.standingOf(second, lease.id).state).toBe("granted");
  grants.recall("a.git", 2);
  grants.recall("a.git", 1);
  expect(grants.standingOf(second, lease.id).state).toBe("recalled");
});
