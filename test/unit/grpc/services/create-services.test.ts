import { expect, test } from "vitest";
import { serviceDefinitions } from "../../../../src/proto/index.ts";
import { rpcNames } from "../../../support/grpc/services-fixture.ts";

test("every handler has its RPC in the .proto files, and our own services are complete", () => {
  const defined = Object.entries(serviceDefinitions).flatMap(([service, methods]) =>
    Object.keys(methods).map((method) => `${service}/${method}`),
  );
  expect(defined).toEqual(expect.arrayContaining([...rpcNames]));
  const ours = (name: string) => name.startsWith("gitaly_gossip.");
  expect(rpcNames.filter(ours).sort()).toEqual(defined.filter(ours).sort());
});
