import { expect, test } from "vitest";
import { bootstrap } from "../../../../../src/grpc/services/cluster/bootstrap.ts";
import { ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

test("a node without a store reports that it has none, and one with a store sends the settings", async () => {
  const { deps, call } = { deps: new ServicesFixture().deps, call: new ServicesFixture().call() };
  let response: { clusterId: string } | undefined;
  const ask = () => bootstrap({ ...deps, bootstrap: () => response })({ node: "n9", storeProbe: "" }, call);
  await expect(ask()).rejects.toMatchObject({ code: "node_unavailable", retryAfterMs: 1000 });
  response = { clusterId: "c1" };
  expect(await ask()).toEqual({ clusterId: "c1" });
});
