import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { named, type StandaloneNode, startStandaloneNode } from "../../support/repository/standalone-node.ts";

let dir: Awaited<ReturnType<typeof tempDir>>;
let node: StandaloneNode;
beforeAll(async () => {
  dir = await tempDir();
  node = await startStandaloneNode(dir.path);
});
afterAll(async () => {
  await node[Symbol.asyncDispose]();
  await dir[Symbol.asyncDispose]();
});

const onDisk = (path: string, ...args: string[]) =>
  execFileSync("git", ["-C", join(node.root, path), ...args], { encoding: "utf8" }).trimEnd();

test("stock git on the disk sees a push at once, and the node sees what stock git changes", async () => {
  await node.repositories.create(named("a/b.git"), { objectFormat: "sha1", head: "refs/heads/main", headChosen: false }, neverAborted);
  await using work = await TempRepo.create();
  const first = await work.commit("a.txt", "one\n");
  await work.git("push", "-q", `${node.url}/a/b.git`, "main:refs/heads/topic");
  expect(onDisk("a/b.git", "rev-parse", "refs/heads/topic", "HEAD")).toBe(`${first}\n${first}`);
  onDisk("a/b.git", "update-ref", "refs/heads/other", first);
  await using version = await node.repositories.open(named("a/b.git"), neverAborted);
  expect([...version.refs.withPrefix("")].map(({ name }) => name)).toEqual(["refs/heads/other", "refs/heads/topic"]);
  expect((await version.readObject("other", { as: "commit" }, neverAborted))?.oid).toBe(first);
  onDisk("a/b.git", "pack-refs", "--all");
  onDisk("a/b.git", "gc", "-q", "--prune=now");
  await using clone = await TempRepo.create({ init: false });
  await clone.git("clone", "-q", `${node.url}/a/b.git`, ".");
  expect(await clone.git("rev-parse", "HEAD")).toBe(first);
  onDisk("a/b.git", "fsck", "--strict");
  expect(existsSync(join(node.root, "a/b.git/packed-refs"))).toBe(true);
});
