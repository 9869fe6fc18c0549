import { expect, test } from "vitest";
import { readinessCheck } from "../../../../../src/grpc/services/server/readiness-check.ts";
import { ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

test("if a ready node passes all checks, the response is ok", async () => {
  const fixture = new ServicesFixture();
  fixture.nodeState = { state: "ready", checks: [{ name: "git", ok: true, message: "" }] };
  expect(await readinessCheck(fixture.deps)()).toEqual({ okResponse: {}, Result: "okResponse" });
});

test("failed checks are named, and so is a state other than ready", async () => {
  const fixture = new ServicesFixture();
  fixture.nodeState = {
    state: "draining",
    checks: [
      { name: "git", ok: true, message: "" },
      { name: "store", ok: false, message: "does not answer" },
    ],
  };
  expect(await readinessCheck(fixture.deps)()).toEqual({
    failureResponse: {
      failedChecks: [
        { name: "state", errorMessage: "the node is draining" },
        { name: "store", errorMessage: "does not answer" },
      ],
    },
    Result: "failureResponse",
  });
});
