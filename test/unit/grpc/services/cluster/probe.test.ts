import { expect, test } from "vitest";
import { probe } from "../../../../../src/grpc/services/cluster/probe.ts";
import { ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

test("a node says its name at once, and whether it can serve once it gossips", async () => {
  const fixture = new ServicesFixture();
  const request = { caller: null, clusterId: "", storeReached: false, suspects: [] };
  expect(await probe(fixture.deps)(request)).toEqual({ node: "n1" });
  fixture.probes = { probe: () => ({ storeFailing: true }), dialBack: async () => ({}) };
  expect(await probe(fixture.deps)(request)).toEqual({ node: "n1", storeFailing: true });
});
