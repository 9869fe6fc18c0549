// Packs the database load balancer alone as an npm package: node .ci/pack-db.mjs [DIRECTORY]. Prints the file.
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const parts = ["db", "base", "observability"];
const whole = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const dir = mkdtempSync(join(tmpdir(), "gitaly-gossip-db-"));

/** The packages that these parts import, except those that are loaded only if they are installed. */
function imported() {
  const names = new Set();
  for (const part of parts) {
    const files = readdirSync(join(dir, "src", part), { recursive: true }).filter((name) => name.endsWith(".js"));
    for (const file of files) {
      const text = readFileSync(join(dir, "src", part, file), "utf8");
      for (const [, name] of text.matchAll(/^(?:import|export) .*from "([^".][^"]*)"/gm)) if (!name.startsWith("node:")) names.add(name);
    }
  }
  return [...names].sort();
}

try {
  for (const part of parts) cpSync(join(root, "dist", "src", part), join(dir, "src", part), { recursive: true });
  for (const file of ["LICENSE", "docs/libraries/db.md", "docs/libraries/orms.md"]) cpSync(join(root, file), join(dir, file));
  const dependencies = ["@types/pg", ...imported().filter((name) => name !== "pg")];
  const { version, license, type, engines, optionalDependencies } = whole;
  const manifest = {
    name: "gitaly-gossip-db",
    version,
    license,
    type,
    engines,
    description: "A load balancer for PostgreSQL that stands where pg.Pool stands",
    exports: { ".": { types: "./src/db/index.d.ts", default: "./src/db/index.js" }, "./package.json": "./package.json" },
    dependencies: Object.fromEntries(dependencies.map((name) => [name, whole.dependencies[name]])),
    // A second copy of the driver would have another class Pool.
    peerDependencies: { pg: "^8.21.0", ioredis: optionalDependencies.ioredis, "@aws-sdk/client-rds": "^3.0.0" },
    peerDependenciesMeta: { ioredis: { optional: true }, "@aws-sdk/client-rds": { optional: true } },
  };
  writeFileSync(join(dir, "package.json"), `${JSON.stringify(manifest, undefined, 2)}\n`);
  writeFileSync(
    join(dir, "README.md"),
    "# gitaly-gossip-db\n\nImport it as `gitaly-gossip-db` where the [pages](docs/libraries/db.md) say `gitaly-gossip/db`.\n",
  );
  const target = resolve(process.argv[2] ?? ".");
  mkdirSync(target, { recursive: true });
  const { status, stdout } = spawnSync("npm", ["pack", "--silent", "--pack-destination", target], {
    cwd: dir,
    stdio: ["ignore", "pipe", 2],
  });
  process.stdout.write(`${join(target, String(stdout).trim())}\n`);
  process.exitCode = status ?? 1;
} finally {
  rmSync(dir, { recursive: true });
}
