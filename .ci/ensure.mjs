// Installs packages only if the lockfile is newer than node_modules, and builds only if a source is newer than dist.
// With --prepare, npm calls it after an installation: that is how an installation from a git URL gets its build.
import { spawnSync } from "node:child_process";
import { readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import "../cmd/gitaly/require-node.js";

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const stamp = join(root, "dist", ".built");

function modifiedMs(path) {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}

function newestMs(path) {
  const stat = statSync(path);
  if (!stat.isDirectory()) return stat.mtimeMs;
  return readdirSync(path).reduce((newest, name) => Math.max(newest, newestMs(join(path, name))), stat.mtimeMs);
}

function run(command, args) {
  // The commands write to stderr, because stdout belongs to the program that starts next.
  const { status, error } = spawnSync(command, args, { cwd: root, stdio: ["ignore", 2, 2] });
  if (error) console.error(error.message);
  if (status !== 0) process.exit(status ?? 1);
}

const isInstalled = () => modifiedMs(join(root, "node_modules", ".package-lock.json")) > 0;
const compiler = join(root, "node_modules", "typescript-native", "bin", "tsc");
const preparing = process.argv.includes("--prepare");
// npm prepares its temporary clone in global mode too, and so overwrites the installation that it is making.
if (preparing && process.env.npm_config_global === "true" && root.includes(join("_cacache", "tmp"))) {
  console.error('npm cannot install this globally from a git URL; run "npm pack URL", then "npm install --global FILE.tgz"');
  process.exit(1);
}
// After `npm ci --omit=dev` there is no compiler, and nobody has asked for a build.
if (preparing && isInstalled() && modifiedMs(compiler) === 0) process.exit(0);
if (
  preparing ? !isInstalled() : modifiedMs(join(root, "node_modules", ".package-lock.json")) < modifiedMs(join(root, "package-lock.json"))
) {
  console.error("Installing the packages of package-lock.json; this may take some minutes the first time.");
  run("npm", ["ci", "--global=false", "--include=dev", "--no-audit", "--no-fund", "--loglevel=error"]);
}
const sources = ["src", "cmd", "tsconfig.json", "package-lock.json"].map((name) => newestMs(join(root, name)));
if (modifiedMs(stamp) < Math.max(...sources)) {
  console.error("Building.");
  rmSync(join(root, "dist"), { recursive: true, force: true });
  run(process.execPath, [compiler, "-p", join(root, "tsconfig.json")]);
  run(process.execPath, [join(root, ".ci", "bundle.mjs")]);
  writeFileSync(stamp, "");
}
