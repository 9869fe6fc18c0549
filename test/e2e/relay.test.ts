import { randomBytes } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { git } from "../support/git/stock-git.ts";
import { RelayScene, watchMemory } from "../support/http/relay-scene.ts";
import { GitLfsUser, gitLfsMissing } from "../support/lfs/git-lfs.ts";

let scene: RelayScene;
beforeAll(async () => {
  scene = await RelayScene.open({ tls: true });
});
afterAll(() => scene?.[Symbol.asyncDispose]());

test("over TLS, a push of 200 MB and its clone go through a node that owns nothing, and hardly touch its memory", {
  timeout: 600_000,
}, async () => {
  // Fills the buffers and the young part of the heap, whose size does not depend on that of a push.
  await scene.push(40);
  await scene.clone("first");
  const grownMb = existsSync("/proc/self/clear_refs") ? watchMemory(scene.entry.facts.pid) : () => 0;
  await scene.push(200);
  const clone = await scene.clone("clone");
  // Mostly 10 MB, sometimes 30: garbage that waits for the collector. `npm run bench -- relay` has the figures.
  expect(grownMb()).toBeLessThan(60);
  expect(await git("-C", clone, "rev-parse", "HEAD")).toBe(await git("-C", scene.work, "rev-parse", "HEAD"));
  const metrics = async (http: string) =>
    (await fetch(`http://${http}/metrics`, { headers: { authorization: `Basic ${btoa("ada:any")}` } })).text();
  expect(await metrics(scene.entry.facts.http)).toMatch(/^gitaly_cluster_http_relays_total{result="answered"} [1-9]/m);
});

test.skipIf(gitLfsMissing() !== undefined)("git-lfs pushes and clones through the same node", async () => {
  const user = new GitLfsUser(join(scene.cluster.root, "grace"), "grace");
  const source = join(scene.cluster.root, "source");
  const url = scene.cluster.url(scene.entry, "relayed.git");
  await user.init(source, url);
  await user.commit(source, "a.bin", randomBytes(1_000_000));
  await user.git(source, "push", "--quiet", "origin", "main:refs/heads/large");
  const copy = join(scene.cluster.root, "copy");
  await user.git(scene.cluster.root, "clone", "--quiet", "--branch", "large", url, copy);
  expect(readFileSync(join(copy, "a.bin")).equals(readFileSync(join(source, "a.bin")))).toBe(true);
});
