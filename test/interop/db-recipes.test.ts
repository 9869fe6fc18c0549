import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { beforeAll, describe, expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../support/db/postgres-cluster.ts";
import { peerSuite } from "../support/project/peer-suite.ts";

const libraries = join(packageRoot, "test", "interop", "orms");
const page = readFileSync(join(packageRoot, "docs", "libraries", "orms.md"), "utf8");

/** The programs on the page, with the names of the packages that they import. */
const blocks = [...page.matchAll(/^```(?:js|prisma)(?: (\S+))?\n(.*?)^```$/gms)].map(([, file, code = ""]) => ({ file, code }));
const shared = blocks.filter(({ file }) => file !== undefined);
const recipes = blocks
  .filter(({ file }) => file === undefined)
  .map(({ code }) => ({ code, name: [...code.matchAll(/from "([^."][^"]*)"/g)].map(([, name]) => name).join(", ") }));

/** What the comments behind `console.log` promise. */
const promised = (code: string) => [...code.matchAll(/console\.log\(.*\); \/\/ (.*)$/gm)].map(([, text]) => `${text}\n`).join("");

const { missing } = peerSuite(
  "db-recipes",
  existsSync(join(libraries, "node_modules")) ? undefined : "run `npm ci --prefix test/interop/orms` first",
);

describe.skipIf(missing !== undefined)("a program of the page about other libraries prints what it says, and ends:", () => {
  let cluster: PostgresCluster;
  let dir: string;

  beforeAll(async () => {
    cluster = await startPostgresCluster({ replicas: 1 });
    // Below the libraries, where the programs find them.
    dir = await mkdtemp(join(libraries, "node_modules", ".recipes-"));
    await mkdir(join(dir, "node_modules"));
    await symlink(packageRoot, join(dir, "node_modules", "gitaly-gossip"));
    return async () => {
      await rm(dir, { recursive: true });
      await cluster[Symbol.asyncDispose]();
    };
  });

  test.each(recipes)("$name", async ({ name, code }) => {
    const database = name.replaceAll(/\W+/g, "_");
    await cluster.sql(cluster.primary, `CREATE DATABASE ${database}`);
    await cluster.caughtUp();
    const url = ({ url }: PostgresServer) => url.replace(/postgres$/, database);
    await writeFile(join(dir, "package.json"), '{ "type": "module" }');
    for (const { file = "", code } of shared) await writeFile(join(dir, file), code);
    await writeFile(join(dir, "recipe.js"), code);
    if (name.includes("prisma")) {
      const { generate } = await import(pathToFileURL(join(libraries, "prisma-generate.js")).href);
      await generate(dir);
    }
    const env = { ...process.env, PRIMARY: url(cluster.primary), REPLICA: url(cluster.replicas[0] as PostgresServer) };
    const { stdout } = await promisify(execFile)(process.execPath, [join(dir, "recipe.js")], { env, timeout: 60_000 });
    expect(stdout).toBe(promised(code));
  });
});
