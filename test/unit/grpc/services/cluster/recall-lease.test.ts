import { expect, test } from "vitest";
import { recallLease } from "../../../../../src/grpc/services/cluster/recall-lease.ts";
import { ServicesFixture } from "../../../../support/grpc/services-fixture.ts";
import { LeaseScene } from "../../../../support/storage/lease-scene.ts";

test("a node confirms the recall of its own lease only, and then probes the store", async () => {
  const scene = new LeaseScene();
  const holder = scene.start();
  await scene.create(holder);
  const fixture = new ServicesFixture();
  const { deps } = fixture;
  const request = { leaseId: holder.leases.lease?.id ?? "", relativePath: "a", generation: "1" };
  expect(await recallLease(deps)(request)).toEqual({ confirmed: false });
  fixture.leases = holder.leases;
  expect(await recallLease(deps)({ ...request, leaseId: "0".repeat(32) })).toEqual({ confirmed: false });
  expect(await scene.read(holder)).toBe("1 from memory");
  expect(await recallLease(deps)(request)).toEqual({ confirmed: true });
  expect(await scene.read(holder)).toBe("1 from the store");
});
