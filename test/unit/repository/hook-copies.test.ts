import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { RepositoryPin } from "../../../src/cache/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { HookCopies } from "../../../src/repository/custom-hooks/hook-copies.ts";
import { StandingClock } from "../../support/fake-cli.ts";
import { tempDir } from "../../support/temp-dir.ts";
import { until } from "../../support/until.ts";

async function openCopies() {
  const dir = await tempDir();
  const [root, clock] = [join(dir.path, "copies"), new StandingClock()];
  let [snapshot, count] = ["", 0];
  const pin = {
    generation: { repoId: "r" },
    snapshot: async () => ({ gitDir: snapshot, objectDir: snapshot }),
    [Symbol.asyncDispose]: async () => {},
  } as unknown as RepositoryPin;
  const attachments = { get: async () => undefined, put: async () => {} };
  const copies = new HookCopies(root, { clock, attachments, logger: silentLogger, cache: { acquire: async () => pin } });
  return {
    root,
    clock,
    /** Runs a hook on a snapshot with these files, each of which contains the snapshot's number. */
    run: async (path: string, files = ["refs/heads/main", "pack/1.pack"]) => {
      snapshot = join(dir.path, String(++count));
      for (const name of ["config", "HEAD", "packed-refs", ...files]) {
        await mkdir(dirname(join(snapshot, name)), { recursive: true });
        await writeFile(join(snapshot, name), String(count));
      }
      return await copies.with(path, async ({ gitDir }) => gitDir, neverAborted);
    },
    [Symbol.asyncDispose]: async () => {
      await copies[Symbol.asyncDispose]();
      await dir[Symbol.asyncDispose]();
    },
  };
}

test("a copy keeps its path, and follows loose refs and packs that come, change and go", async () => {
  await using s = await openCopies();
  const gitDir = await s.run("a.git", ["refs/heads/a", "refs/heads/b/c", "refs/heads/gone", "refs/heads/main", "pack/1.pack"]);
  expect(await s.run("a.git", ["refs/heads/a/d", "refs/heads/b", "refs/heads/main", "pack/2.pack"])).toBe(gitDir);
  expect((await readdir(join(gitDir, "refs", "heads"), { recursive: true })).sort()).toEqual(["a", "a/d", "b", "main"]);
  expect(await readFile(join(gitDir, "refs", "heads", "main"), "utf8")).toBe("2");
  expect(await readdir(join(gitDir, "objects", "pack"))).toEqual(["2.pack"]);
});

test("unused copies are limited in number and in time", async () => {
  await using s = await openCopies();
  for (let i = 0; i < 33; i++) await s.run(`${"long".repeat(100)}${i}.git`);
  await until("the oldest copy is gone", async () => (await readdir(s.root)).length === 32);
  s.clock.advance(600_000);
  await until("all copies are gone", async () => (await readdir(s.root)).length === 0);
  expect(await readFile(join(await s.run("a.git"), "HEAD"), "utf8")).toBe("34");
});
