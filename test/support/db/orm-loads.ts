import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type pg from "pg";
import { packageRoot } from "../../../src/base/index.ts";

export const visitsTable = "CREATE TABLE visits (id serial PRIMARY KEY, name text UNIQUE, n int)";

/** By library, a load of writes and reads that resolves with the replicas' share of its reads. Needs `npm ci --prefix test/interop/orms`. */
export async function ormLoads(): Promise<Record<"knex" | "sequelize", (pool: pg.Pool) => Promise<number>>> {
  return (await import(pathToFileURL(join(packageRoot, "test", "interop", "orms", "mixed-load.js")).href)).loads;
}
