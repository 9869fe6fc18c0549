import { expect, test } from "vitest";
import { MemberViews } from "../../../../src/cluster/membership/member-view.ts";
import { membershipMetrics } from "../../../../src/cluster/membership/membership.ts";
import { createMetrics } from "../../../../src/observability/index.ts";
import { Ring } from "../../../../src/ring/index.ts";

async function metricsOf(names: readonly string[]) {
  const views = new MemberViews("a");
  views.publish({ ...views.current, ring: new Ring(names.map((name) => ({ name, weight: 1 }))) });
  const metrics = createMetrics();
  membershipMetrics(metrics, views);
  const page = await metrics.expose();
  return (name: string) => new RegExp(`^gitaly_cluster_ring_${name} (\\d+)$`, "m").exec(page)?.[1];
}

test("nodes that see the same ring show the same number, others another one", async () => {
  const [one, same, other] = [await metricsOf(["a", "b"]), await metricsOf(["b", "a"]), await metricsOf(["a"])];
  expect(one("nodes")).toBe("2");
  expect(other("nodes")).toBe("1");
  expect(one("fingerprint")).toBe(same("fingerprint"));
  expect(one("fingerprint")).not.toBe(other("fingerprint"));
  expect(Number.isSafeInteger(Number(one("fingerprint")))).toBe(true);
});
