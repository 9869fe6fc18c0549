import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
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

const options = { objectFormat: "sha1", head: "refs/heads/main", headChosen: false } as const;
const filesOf = (path: string) => (readdirSync(path, { recursive: true }) as string[]).sort();

test.each(["sha1", "sha256"] as const)("a created repository (%s) is what git init makes without a template", async (objectFormat) => {
  const [ours, theirs] = [join(node.root, `${objectFormat}/ours.git`), join(node.root, `${objectFormat}/theirs.git`)];
  await node.repositories.create(named(`${objectFormat}/ours.git`), { ...options, objectFormat }, neverAborted);
  const flags = ["--template=", "--initial-branch=main", `--object-format=${objectFormat}`];
  execFileSync("git", ["init", "-q", "--bare", ...flags, theirs], { env: { PATH: process.env["PATH"] } });
  expect(filesOf(ours)).toEqual(filesOf(theirs));
  expect(readFileSync(join(ours, "HEAD"), "utf8")).toBe(readFileSync(join(theirs, "HEAD"), "utf8"));
  const settings = (path: string) => execFileSync("git", ["config", "--file", join(path, "config"), "--list"], { encoding: "utf8" });
  expect(settings(ours)).toBe(settings(theirs));
});

test("no repository is created inside another one or in place of something else", async () => {
  await node.repositories.create(named("outer.git"), options, neverAborted);
  const create = (path: string) => failureOf(node.repositories.create(named(path), options, neverAborted));
  expect(await create("outer.git/inner.git")).toMatchObject({ code: "invalid_path" });
  mkdirSync(join(node.root, "busy"));
  writeFileSync(join(node.root, "busy/file"), "kept");
  writeFileSync(join(node.root, "plain"), "kept");
  expect(await create("busy")).toMatchObject({ code: "repository_exists" });
  expect(await create("plain")).toMatchObject({ code: "repository_exists" });
  expect(await create("plain/below.git")).toMatchObject({ code: "failed_precondition" });
  expect([readFileSync(join(node.root, "busy/file"), "utf8"), readFileSync(join(node.root, "plain"), "utf8")]).toEqual(["kept", "kept"]);
});

test("the files of a removed repository are deleted, also those that a crash left behind", async () => {
  const tmp = join(node.root, "+gitaly/tmp");
  await node.repositories.create(named("gone.git"), options, neverAborted);
  await node.repositories.remove(named("gone.git"), neverAborted);
  await node.tasks.idle();
  expect(readdirSync(tmp)).toEqual([]);
  mkdirSync(join(tmp, "removed-by-a-dead-node/objects"), { recursive: true });
  mkdirSync(join(tmp, "create-by-a-living-one"));
  await using next = await startStandaloneNode(dir.path);
  await next.tasks.idle();
  expect(readdirSync(tmp)).toEqual(["create-by-a-living-one"]);
  expect(next.repositories.checks).toEqual([{ name: "storage default", ok: true, message: "" }]);
});
