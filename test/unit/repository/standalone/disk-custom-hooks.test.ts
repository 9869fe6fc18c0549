import { existsSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { neverAborted, systemRandom } from "../../../../src/base/index.ts";
import type { HookFile } from "../../../../src/repository/custom-hooks/custom-hooks.ts";
import type { FoundRepository } from "../../../../src/repository/standalone/disk-access.ts";
import { diskCustomHooks } from "../../../../src/repository/standalone/disk-custom-hooks.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";

const name = { storageName: "default", relativePath: "a.git" };
const file = (path: string, text = "text"): HookFile => ({ path, type: "file", mode: 0o755, content: Buffer.from(text) });
const link = (path: string, target: string): HookFile => ({ ...file(path, target), type: "link" });

function hooksIn(dir: string) {
  const found = { storage: { tempDir: dir }, repository: { gitDir: dir } } as FoundRepository;
  return diskCustomHooks({ find: async () => found, change: (_name, work) => work(found) }, systemRandom);
}

test("a hook never vanishes while it is replaced", async () => {
  await using temp = await TempRepo.create({ init: false });
  const hooks = hooksIn(temp.dir);
  await hooks.set(name, [file("pre-receive")], neverAborted);
  const seen = new Set<boolean>();
  for (let round = 0; round < 20; round++) {
    const replacing = hooks.set(name, [file("pre-receive", String(round))], neverAborted).then(() => true);
    do seen.add(existsSync(join(temp.dir, "custom_hooks/pre-receive")));
    while (!(await Promise.race([replacing, setImmediate(false)])));
  }
  expect(seen).toEqual(new Set([true]));
});

test("entries may change their type, and nothing is written through a former link", async () => {
  await using temp = await TempRepo.create({ init: false });
  const hooks = hooksIn(temp.dir);
  await hooks.set(name, [file("a"), file("b/old"), link("c", ".."), file("d/kept", "1"), file("d/old"), file("old")], neverAborted);
  await hooks.set(name, [file("a/new"), file("b"), file("c/new"), file("d/kept", "2")], neverAborted);
  const files = (await hooks.get(name, neverAborted)).filter(({ type }) => type !== "directory");
  expect(files).toEqual([file("a/new"), file("b"), file("c/new"), file("d/kept", "2")]);
  expect(existsSync(join(temp.dir, "new"))).toBe(false);
});
