import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { mkdir, rename, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { tempDir } from "../support/base/temp-dir.ts";
import { type PostgresCluster, startPostgresCluster } from "../support/db/postgres-cluster.ts";

const run = promisify(execFile);

/** Uses the package as programs of both kinds do, and classifies before it first waits. The driver's pool must be the same class for both. */
const uses = (load: string) => `
  ${load}
  const early = ["SELECT 1", "DELETE FROM t", "SELEKT", "SELECT 2"].map((text) => classify(text).kind).join();
  async function main() {
    const lb = await createLoadBalancer({ primary: process.argv[2] });
    const pool = asPool(lb);
    const { rows } = await pool.query("SELECT 1 AS one");
    console.log(early, classify("SELECT 3").kind, pool instanceof pg.Pool, rows[0].one);
  }
  main();
`;

const typed = `
  import { Pool } from "pg";
  import { asPool, createLoadBalancer } from "gitaly-gossip-db";
  export const pool: Pool = asPool(await createLoadBalancer({ primary: "postgres://app@db1/app" }));
`;

test("the load balancer alone is a package that brings what it needs and nothing else", async () => {
  await using dir = await tempDir();
  await using cluster: PostgresCluster = await startPostgresCluster({ replicas: 0 });
  const packed = await run(process.execPath, [join(packageRoot, ".ci", "pack-db.mjs"), dir.path]);
  await run("tar", ["xzf", packed.stdout.trim(), "-C", dir.path]);
  const installed = join(dir.path, "node_modules", "gitaly-gossip-db");
  await mkdir(dirname(installed));
  await rename(join(dir.path, "package"), installed);
  const { dependencies } = JSON.parse(readFileSync(join(installed, "package.json"), "utf8")) as { dependencies: Record<string, string> };
  expect(Object.keys(dependencies).sort()).toEqual(["@types/pg", "dns-packet", "libpg-query", "lru-cache", "pino", "prom-client"]);
  // What npm would install, from this repository's own packages.
  for (const name of [...Object.keys(dependencies), "pg", "@types/node"]) {
    const link = join(dir.path, "node_modules", name);
    await mkdir(dirname(link), { recursive: true });
    await symlink(join(packageRoot, "node_modules", name), link);
  }
  const programs = {
    "module.mjs": uses(`import pg from "pg"; import { asPool, classify, createLoadBalancer } from "gitaly-gossip-db";`),
    "script.cjs": uses(`const pg = require("pg"); const { asPool, classify, createLoadBalancer } = require("gitaly-gossip-db");`),
    "script-of-module.cjs": `require("./module.mjs");`,
  };
  for (const [name, code] of Object.entries(programs)) {
    await writeFile(join(dir.path, name), code);
    const { stdout } = await run(process.execPath, [join(dir.path, name), cluster.primary.url], { timeout: 30_000 });
    expect(stdout, name).toBe("read,write,ambiguous,read read true 1\n");
  }
  await writeFile(join(dir.path, "typed.mts"), typed);
  const compiler = join(packageRoot, "node_modules", "typescript", "bin", "tsc");
  const settings = ["--noEmit", "--strict", "--module", "nodenext", "--target", "es2023", "--types", "node"];
  await run(process.execPath, [compiler, ...settings, "typed.mts"], { cwd: dir.path });
});
