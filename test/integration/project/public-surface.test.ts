import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { packageRoot } from "../../../src/base/index.ts";
import { acceptedChanges } from "../../release/accepted-changes.ts";
import { releases } from "../../release/releases.ts";
import { findBreaks } from "../../release/surface/find-breaks.ts";
import type { Surface } from "../../release/surface/graph.ts";
import { readSurface } from "../../release/surface/read-surface.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { releases as releaseBuilds } from "../../support/releases/builds.ts";

const surfaceIn = (dir: string) => JSON.parse(readFileSync(join(dir, "surface.json"), "utf8")) as Surface;

let current: Surface;
beforeAll(async () => {
  current = await readSurface(packageRoot);
}, 300_000);

test.each(releases)("nothing public in $name is removed or narrowed", ({ dir }) => {
  expect(findBreaks(surfaceIn(dir), current).filter((line) => !(line in acceptedChanges))).toEqual([]);
});

test("every release with stored data has a frozen surface", () => {
  expect(releases.length).toBeGreaterThanOrEqual(releaseBuilds.length);
});

test("every accepted change is one", () => {
  const found = releases.flatMap(({ dir }) => findBreaks(surfaceIn(dir), current));
  expect(Object.keys(acceptedChanges).filter((line) => !found.includes(line))).toEqual([]);
});

test.each([
  "out export db.classify",
  "out type ring.Site",
  "in gitaly repo create",
  "out --json of members",
  "in key storage.gc_interval",
  "out metric gitaly_ready",
  "out error bad_config",
  "out rpc CreateRepository",
  "in POST /-/api/commits",
])("the removal of %s is found", (root) => {
  const { [root]: _removed, ...roots } = current.roots;
  expect(findBreaks(current, { ...current, roots })).toEqual([`${root.replace(/^\w+ /, "")}: removed`]);
});

test.each<[node: string, member: string, value: string[] | undefined, breaks: string[]]>([
  ["gitaly serve", "--join-addr", undefined, ["removed"]],
  ["gitaly serve", "--data-dir", ["string"], ["now required"]],
  ["gitaly serve", "--new", ["string", "undefined"], []],
  ["gitaly repo create", "--object-format", ['"sha1"', "undefined"], ['no longer takes "sha256"']],
  ["--json of drain", "node", ["string", "null"], ["may now be null"]],
  ["--json of drain", "new", ["string"], []],
  ["Site", "new", ["string"], ["new and required"]],
  ["Site", "new", ["string", "undefined"], []],
  ["db.classify()", "(1)", ["string"], ["new and required"]],
])("%s: with %s as %j the breaks are %j", (node, member, value, breaks) => {
  expect(current.nodes).toHaveProperty([node]);
  const { [member]: _before, ...members } = current.nodes[node] ?? {};
  const nodes = { ...current.nodes, [node]: value ? { ...members, [member]: value } : members };
  expect(findBreaks(current, { ...current, nodes })).toEqual(breaks.map((what) => `${node}.${member}: ${what}`));
});

/** What `buf breaking` says about the protos in `protoDir`. */
function protoBreaks(protoDir: string, releaseDir: string): { status: number | null; output: string } {
  const config = JSON.stringify({ version: "v2", breaking: { use: ["PACKAGE"] } });
  const args = ["breaking", "--against", join(releaseDir, "descriptors.binpb"), "--config", config];
  const { status, stdout, stderr } = spawnSync(join(packageRoot, "node_modules", ".bin", "buf"), args, { cwd: protoDir, encoding: "utf8" });
  return { status, output: stdout + stderr };
}

test.each(releases)("the protos are compatible with those of $name", ({ dir }) => {
  expect(protoBreaks(join(packageRoot, "proto"), dir)).toEqual({ status: 0, output: "" });
});

test.each(releases)("a changed field number in the stored record is found against $name", async ({ dir }) => {
  await using copy = await tempDir();
  cpSync(join(packageRoot, "proto"), copy.path, { recursive: true });
  const file = join(copy.path, "gitaly_gossip", "v1", "generation.proto");
  writeFileSync(file, readFileSync(file, "utf8").replace(/^(message Generation \{.*?^ {2}\w+ \w+) = 1;/ms, "$1 = 999;"));
  expect(protoBreaks(copy.path, dir)).toMatchObject({ status: 100, output: expect.stringContaining('Previously present field "1"') });
});
