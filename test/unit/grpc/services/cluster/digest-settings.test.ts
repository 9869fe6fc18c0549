import { expect, test } from "vitest";
import { neverAborted } from "../../../../../src/base/index.ts";
import { digestSettings } from "../../../../../src/grpc/services/cluster/digest-settings.ts";
import { status } from "../../../../../src/grpc/services/cluster/status.ts";
import { ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

test("a node gives its digests, and compares them only for a Status call that asks for it", async () => {
  const digests = { nonce: Buffer.from("nonce") };
  const check = { name: "settings", ok: false, message: "differs" };
  const deps = { ...new ServicesFixture().deps, settings: { digest: async () => digests, compare: async () => [check] } };
  const call = { signal: neverAborted };
  expect(await digestSettings(deps)({}, call)).toBe(digests);
  expect((await status(deps)({}, call)).checks).not.toContainEqual(check);
  expect((await status(deps)({ refresh: true }, call)).checks).toContainEqual(check);
});
