import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { VersionPin } from "../../../src/cache/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { HookCopies } from "../../../src/repository/custom-hooks/hook-copies.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { until } from "../../support/base/until.ts";
import { StandingClock } from "../../support/cli/fake-cli.ts";

async function openCopies(sizeBytes = 1) {
  const dir = await tempDir();
  const [root, clock] = [join(dir.path, "copies"), new StandingClock()];
  let [snapshot, count] = ["", 0];
  const pinned = new Set<VersionPin>();
  const acquire = async (path: string) => {
    const pin = {
      generation: { repoId: path, inlineRefTable: [], refTables: [{ sizeBytes }], packs: [] },
      snapshot: async () => ({ gitDir: snapshot, objectDir: snapshot }),
      [Symbol.asyncDispose]: async () => void pinned.delete(pin),
    } as unknown as VersionPin;
    pinned.add(pin);
    return pin;
  };
  const attachments = { get: async () => undefined, put: async () => {} };
  const copies = new HookCopies(root, { clock, attachments, logger: silentLogger, cache: { acquire } });
  return {
    root,
    clock,
    copies,
    pinnedPaths: () => [...pinned].map(({ generation }) => generation.repoId),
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

test("a copy pins its generation in the cache, and large unused ones give way to the newest", async () => {
  await using s = await openCopies(2 * 1024 ** 3);
  for (let i = 0; i < 2; i++) await s.run("a.git");
  expect(s.pinnedPaths()).toEqual(["a.git"]);
  await s.run("b.git");
  await until("the older copy is released", async () => s.pinnedPaths().join() === "b.git");
  expect(await readdir(s.root)).toHaveLength(1);
});

test("a copy that cannot be linked is released", async () => {
  await using s = await openCopies();
  await expect(s.run("a.git", [])).rejects.toMatchObject({ code: "ENOENT" });
  await until("the copy is released", async () => s.pinnedPaths().length === 0);
});

test("a purge leaves a running hook its copy, pinned, until it ends", async () => {
  await using s = await openCopies();
  for (const path of ["a.git", "other.git"]) await s.run(path);
  const hook = async () => {
    await s.copies.purge(new Set(["a.git"]));
    return [s.pinnedPaths(), (await readdir(s.root)).length];
  };
  expect(await s.copies.with("a.git", hook, neverAborted)).toEqual([["other.git", "a.git"], 2]);
  await until("the copy is released", async () => s.pinnedPaths().join() === "other.git");
  expect(await readdir(s.root)).toHaveLength(1);
});
