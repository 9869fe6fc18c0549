import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import { gitaly, removeDataDirs, startGitaly, withoutDatabase } from "../support/server/gitaly-process.ts";

// Implementations of git that are not git itself. Each clones, also with depth 1, fetches, and pushes a commit to a branch of its own.
const cache = join(packageRoot, "node_modules", ".cache", "gitaly-gossip", "git-clients");
const has = (command: string, ...args: string[]) => spawnSync(command, args).status === 0;
const hasGo = has("go", "version");
const hasPip = has("python3", "-m", "pip", "--version");
if (!hasGo) process.stdout.write("go-git: skipped: Go is not installed\n");
if (!hasPip) process.stdout.write("dulwich: skipped: pip is not installed\n");

const root = mkdtempSync(join(tmpdir(), "git-clients-"));
const node = startGitaly(join(root, "node"), [], withoutDatabase);
let url: string;
let main: string;

beforeAll(async () => {
  const { grpc, http } = await node.ready();
  url = `http://${http}/group/app.git`;
  makeHistory(join(root, "source"), 100);
  expect(await gitaly(["repo", "create", "group/app.git", "--addr", `http://${grpc}`])).toMatchObject({ code: 0 });
  await git("-C", join(root, "source"), "push", "--quiet", url, "--all");
  main = (await git("-C", join(root, "source"), "rev-parse", "main")).trim();
}, 120_000);
afterAll(async () => {
  await node[Symbol.asyncDispose]();
  await removeDataDirs(root);
});

async function run(
  command: string,
  args: readonly string[],
  options: { cwd?: string; env?: Record<string, string> } = {},
): Promise<string> {
  const child = spawn(command, args, { ...options, env: { ...process.env, ...options.env }, stdio: ["ignore", "pipe", "pipe"] });
  const output = { stdout: "", stderr: "" };
  for (const name of ["stdout", "stderr"] as const) {
    child[name].on("data", (chunk) => {
      output[name] += chunk;
    });
  }
  const [code] = (await once(child, "close")) as [number | null];
  if (code !== 0) throw new Error(`${command} ended with ${code}: ${output.stdout}${output.stderr}`);
  return output.stdout.trim();
}

/** What the server has under `branch` now, and the commit below it. */
async function branchOf(branch: string): Promise<readonly string[]> {
  await git("-C", join(root, "source"), "fetch", "--quiet", url, branch);
  return (await git("-C", join(root, "source"), "rev-parse", "FETCH_HEAD", "FETCH_HEAD~1")).trim().split("\n");
}

test.runIf(hasGo)("go-git", async () => {
  const program = join(cache, "go-git");
  const sources = join(packageRoot, "test", "interop", "go-git");
  const env = { GO111MODULE: "on", GOWORK: "off", GOTOOLCHAIN: "local" };
  await run("go", ["build", "-buildvcs=false", "-o", program, "."], { cwd: sources, env });
  expect(await branchOf("pushed").catch(() => [])).toEqual([]);
  const pushed = await run(program, [url, join(root, "go-git")]);
  expect(await branchOf("pushed")).toEqual([pushed, main]);
});

const dulwich = `
import sys
from dulwich import porcelain
url, root = sys.argv[1:]
porcelain.clone(url, root + "/dulwich-shallow", depth=1, bare=True)
repo = porcelain.clone(url, root + "/dulwich")
open(root + "/dulwich/file", "w").write("from dulwich")
porcelain.add(repo, [root + "/dulwich/file"])
commit = porcelain.commit(repo, message=b"from dulwich", author=b"A <a@example.com>", committer=b"A <a@example.com>")
porcelain.push(repo, url, "refs/heads/main:refs/heads/dulwich")
porcelain.fetch(repo, url)
sys.stdout.flush()
print(commit.decode())
`;

test.runIf(hasPip)("dulwich", async () => {
  const packages = join(cache, "python");
  await run("python3", ["-m", "pip", "install", "--quiet", "--target", packages, "--upgrade", "dulwich==1.2.22"]);
  const output = await run("python3", ["-c", dulwich, url, root], { env: { PYTHONPATH: packages } });
  expect(await branchOf("dulwich")).toEqual([output.split("\n").at(-1), main]);
});

test("isomorphic-git", async () => {
  await run("npm", ["install", "--prefix", cache, "--no-audit", "--no-fund", "--loglevel=error", "isomorphic-git@1.45.12"]);
  const load = async (file: string) => (await import(pathToFileURL(join(cache, "node_modules", "isomorphic-git", file)).href)).default;
  const [client, http] = [await load("index.js"), await load("http/node/index.js")];
  const dir = join(root, "isomorphic");
  const place = { fs, http, dir, url };
  await client.clone({ ...place, depth: 1, singleBranch: true, ref: "main" });
  fs.writeFileSync(join(dir, "file"), "from isomorphic-git");
  await client.add({ fs, dir, filepath: "file" });
  const commit = await client.commit({ fs, dir, message: "from isomorphic-git", author: { name: "A", email: "a@example.com" } });
  expect(await client.push({ ...place, ref: "main", remoteRef: "refs/heads/isomorphic" })).toMatchObject({ ok: true });
  await client.fetch({ ...place, ref: "main", depth: 20 });
  expect((await client.log({ fs, dir, ref: "main" })).length).toBeGreaterThan(10);
  expect(await branchOf("isomorphic")).toEqual([commit, main]);
});
