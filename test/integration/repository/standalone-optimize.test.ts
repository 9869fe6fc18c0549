import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { mkdir, rm, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { readCommitGraphInfo } from "../../../src/git/objects/commit-graph-info.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { named, type StandaloneNode, startStandaloneNode } from "../../support/repository/standalone-node.ts";

let commits = 0;

let dir: Awaited<ReturnType<typeof tempDir>>;
let node: StandaloneNode;
let work: TempRepo;
beforeAll(async () => {
  dir = await tempDir();
  node = await startStandaloneNode(dir.path);
  work = await TempRepo.create();
  await work.commit("a.txt", "one\n");
});
afterAll(async () => {
  await work[Symbol.asyncDispose]();
  await node[Symbol.asyncDispose]();
  await dir[Symbol.asyncDispose]();
});

const at = (path: string, ...more: string[]) => join(node.root, path, ...more);
const onDisk = (path: string, ...args: string[]) => execFileSync("git", ["-C", at(path), ...args], { encoding: "utf8" }).trimEnd();
const packs = (path: string) => readdirSync(at(path, "objects/pack")).filter((name) => name.endsWith(".pack"));
const optimize = (path: string, all: boolean) => node.repositories.optimize(named(path), { all }, neverAborted);

async function create(path: string, pushes = 1): Promise<void> {
  execFileSync("git", ["init", "-q", "--bare", at(path)]);
  for (let i = 0; i < pushes; i++) await push(path);
}

async function push(path: string): Promise<string> {
  const oid = await work.commit("a.txt", `${++commits}\n`);
  await work.git("push", "-q", "--force", `${node.url}/${path}`, "HEAD:refs/heads/main");
  return oid;
}

test("packs are joined if there are many, or if everything is to be packed", async () => {
  await create("packs.git", 3);
  const before = packs("packs.git");
  await optimize("packs.git", false);
  expect(packs("packs.git")).toEqual(before);
  onDisk("packs.git", "config", "gc.autoPackLimit", "2");
  await optimize("packs.git", false);
  expect(packs("packs.git")).toHaveLength(1);
  await push("packs.git");
  await optimize("packs.git", false);
  expect(packs("packs.git")).toHaveLength(2);
  await optimize("packs.git", true);
  expect(packs("packs.git")).toHaveLength(1);
  onDisk("packs.git", "fsck", "--strict");
});

test("the commit-graph gets Bloom filters, and then a layer for new commits", async () => {
  await create("graph.git", 5);
  onDisk("graph.git", "commit-graph", "write", "--reachable");
  const layers = () => readFileSync(at("graph.git", "objects/info/commit-graphs/commit-graph-chain"), "utf8").trimEnd().split("\n");
  const fileOf = (layer: string) => at("graph.git", `objects/info/commit-graphs/graph-${layer}.graph`);
  const filterVersions = () => Promise.all(layers().map(async (layer) => (await readCommitGraphInfo(fileOf(layer)))?.filterVersion));
  await optimize("graph.git", false);
  expect([await filterVersions(), existsSync(at("graph.git", "objects/info/commit-graph"))]).toEqual([[1], false]);
  const [first] = layers();
  await push("graph.git");
  await optimize("graph.git", false);
  expect([await filterVersions(), layers()[0]]).toEqual([[1, 1], first]);
  await optimize("graph.git", true);
  expect(await filterVersions()).toEqual([1]);

  // Filters of version 2, as far as their header tells.
  const file = fileOf(layers()[0] as string);
  const graph = readFileSync(file);
  const filtersOffset = Number(graph.readBigUInt64BE(graph.indexOf("BDAT") + 4));
  graph.fill(0, filtersOffset + 12, graph.length - 20).writeUInt32BE(2, filtersOffset);
  await rm(file);
  await writeFile(file, graph);
  await optimize("graph.git", false);
  expect(await filterVersions()).toEqual([1]);
  expect(onDisk("graph.git", "rev-list", "main", "--", "a.txt")).toBe(onDisk("graph.git", "rev-list", "main"));
});

test("an object that no ref reaches stays, because another repository may borrow it", async () => {
  await create("borrowed.git");
  const lost = await push("borrowed.git");
  await work.git("reset", "-q", "--hard", "HEAD~1");
  await push("borrowed.git");
  const old = new Date(1);
  for (const name of readdirSync(at("borrowed.git", "objects/pack"))) await utimes(at("borrowed.git", "objects/pack", name), old, old);
  await optimize("borrowed.git", true);
  expect(onDisk("borrowed.git", "cat-file", "-t", lost)).toBe("commit");
});

test("pushes succeed while everything is packed, also by two callers", async () => {
  await create("busy.git", 2);
  const optimizing = Promise.all([optimize("busy.git", true), optimize("busy.git", true)]);
  let last = "";
  for (let i = 0; i < 4; i++) last = await push("busy.git");
  await optimizing;
  onDisk("busy.git", "fsck", "--strict");
  expect(onDisk("busy.git", "rev-parse", "main")).toBe(last);
});

test("old empty directories of refs and passwords in the configuration go, everything else stays", async () => {
  await create("tidy.git");
  for (const path of ["refs/old/1", "refs/young/1", "refs/heads/old"]) await mkdir(at("tidy.git", path), { recursive: true });
  const longAgo = new Date(Date.now() - 2 * 86_400_000);
  for (const path of ["refs/old/1", "refs/old", "refs/heads/old", "refs/heads", "refs/tags"])
    await utimes(at("tidy.git", path), longAgo, longAgo);
  onDisk("tidy.git", "config", "http.https://x.example/a=b.git.extraHeader", "Authorization: Basic secret");
  onDisk("tidy.git", "config", "http.extraHeader", "X-Mine: 1");
  await optimize("tidy.git", false);
  const exist = ["refs/old", "refs/heads/old", "refs/young/1", "refs/heads", "refs/tags"].filter((path) =>
    existsSync(at("tidy.git", path)),
  );
  expect(exist).toEqual(["refs/young/1", "refs/heads", "refs/tags"]);
  expect(onDisk("tidy.git", "config", "--file=config", "--list")).not.toContain("secret");
  expect(onDisk("tidy.git", "config", "http.extraHeader")).toBe("X-Mine: 1");
});
