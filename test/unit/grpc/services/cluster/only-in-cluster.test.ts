import { expect, test } from "vitest";
import { onlyInCluster } from "../../../../../src/grpc/services/cluster/only-in-cluster.ts";

test("a call that needs a cluster works in a cluster, and fails with a clear message outside one", () => {
  const handler = () => "answer";
  expect(onlyInCluster({ standalone: false }, handler)()).toBe("answer");
  expect(() => onlyInCluster({ standalone: true }, handler)()).toThrow(
    expect.objectContaining({ code: "failed_precondition", message: expect.stringContaining("not part of a cluster") }),
  );
});
