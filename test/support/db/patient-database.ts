import { until } from "../base/until.ts";

/** Generous time limits for tests that do not measure time, so that a busy machine cannot fail them. */
export const patientDatabase = { probeTimeoutMs: 10_000, connectTimeoutMs: 30_000 } as const;

/** The same for sticking. */
export const patientSticking = { storeTimeoutMs: 10_000, replicaPositionTimeoutMs: 10_000, primaryPositionTimeoutMs: 10_000 } as const;

/** Waits until every server is usable. The first checks may take longer than a load balancer waits for them. */
export async function allUsable(lb: { readonly status: readonly { readonly usable: boolean }[] }): Promise<void> {
  await until("every server is usable", () => lb.status.every(({ usable }) => usable), 60_000);
}
