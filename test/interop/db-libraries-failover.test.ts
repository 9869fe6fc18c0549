import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type pg from "pg";
import { describe, expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { asPool, createLoadBalancer } from "../../src/db/index.ts";
import { until } from "../support/base/until.ts";
import { allUsable } from "../support/db/patient-database.ts";
import { type PostgresServer, startPostgresCluster } from "../support/db/postgres-cluster.ts";
import { peerSuite } from "../support/project/peer-suite.ts";

const folder = join(packageRoot, "test", "interop", "orms");
const uninstalled = existsSync(join(folder, "node_modules")) ? undefined : "run `npm ci --prefix test/interop/orms` first";
const { missing } = peerSuite("db-libraries-failover", uninstalled);

/** A register in the database, as a library writes and reads it. */
interface Register {
  write(writer: number, value: number): Promise<unknown>;
  read(writer: number): Promise<number>;
}

/** Writes and reads one register for as long as `goesOn` holds for the number of its writes. The process knows nothing of sessions. */
async function work(register: Register, writer: number, goesOn: (writes: number) => boolean) {
  const seen = { acknowledged: 0, writes: 0, longestGapMs: 0, stale: [] as string[], failedReads: [] as unknown[] };
  let lastMs = performance.now();
  for (let value = 1; goesOn(seen.writes); value++) {
    const written = await register.write(writer, value).then(
      () => true,
      () => false,
    );
    if (written) {
      seen.acknowledged = value;
      seen.writes++;
      seen.longestGapMs = Math.max(seen.longestGapMs, performance.now() - lastMs);
      lastMs = performance.now();
    }
    for (let i = 0; i < 3; i++) {
      await register.read(writer).then(
        (found) => found < seen.acknowledged && seen.stale.push(`${found} after ${seen.acknowledged}`),
        (error: unknown) => seen.failedReads.push(error),
      );
    }
  }
  return seen;
}

describe.skipIf(missing !== undefined)("when the primary is replaced, under a program that knows nothing of sessions", () => {
  test.each(["kysely", "drizzle"])(
    "%s loses no acknowledged write, reads nothing older than its last write, and no read fails",
    async (name) => {
      const { openRegister } = (await import(pathToFileURL(join(folder, "registers.js")).href)) as {
        openRegister: Readonly<Record<string, (pool: pg.Pool) => Register>>;
      };
      await using cluster = await startPostgresCluster({ replicas: 2 });
      const [next, other] = cluster.replicas as [PostgresServer, PostgresServer];
      await cluster.sql(
        cluster.primary,
        "CREATE TABLE register (writer int PRIMARY KEY, value int); INSERT INTO register SELECT generate_series(0, 3), 0",
      );
      await cluster.caughtUp();
      const lb = await createLoadBalancer({ primary: cluster.primary.url, replicas: [next.url, other.url], probeTimeoutMs: 1000 });
      await allUsable(lb);
      const register = (openRegister[name] as (pool: pg.Pool) => Register)(asPool(lb));
      let goesOn = true;
      const writes = [0, 0, 0, 0];
      const writers = Promise.all(
        writes.map((_, writer) =>
          work(register, writer, (count) => {
            writes[writer] = count;
            return goesOn;
          }),
        ),
      );
      const eachWritesMore = (count: number) => {
        const before = [...writes];
        return until(`each writer has written ${count} more times`, () => before.every((old, i) => (writes[i] ?? 0) >= old + count));
      };
      await eachWritesMore(50);
      await cluster.primary.shutDown();
      await next.promote();
      await other.follow(next);
      await eachWritesMore(100);
      goesOn = false;
      const results = await writers;
      await lb.close();
      process.stdout.write(
        `${name}: ${results.map(({ writes, longestGapMs }) => `${writes} writes, gap ${Math.round(longestGapMs)} ms`).join("; ")}\n`,
      );
      expect(results.flatMap(({ stale }) => stale)).toEqual([]);
      expect(results.flatMap(({ failedReads }) => failedReads)).toEqual([]);
      const found = await cluster.sql(next, "SELECT value FROM register ORDER BY writer");
      for (const [writer, { acknowledged }] of results.entries()) expect(found[writer]?.["value"]).toBeGreaterThanOrEqual(acknowledged);
    },
    120_000,
  );
});
