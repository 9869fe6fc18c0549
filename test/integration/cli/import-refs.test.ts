import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { neverAborted, unknownCaller } from "../../../src/base/index.ts";
import { importRefs } from "../../../src/repository/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { startServicesNode } from "../../support/grpc/services-node.ts";

const zero = "0".repeat(40);
const update = (branch: string, oldOid: string, newOid: string) => ({ ref: `refs/heads/${branch}`, oldOid, newOid });

/** A repository with the branches a, main and stale at `old`. It lacks the commit `next`. */
async function openScene() {
  const dir = await tempDir();
  const node = await startServicesNode(dir.path);
  const work = await TempRepo.create();
  const repositories = node.deps.repositories();
  const name = { storageName: "default", relativePath: "app.git" };
  await repositories.create(name, { objectFormat: "sha1", head: "refs/heads/main", headChosen: true }, neverAborted);
  const old = await work.commit("file", "1");
  await work.git("push", "-q", `${node.url}/app.git`, "main", "main:a", "main:stale");
  const next = await work.commit("file", "2");
  return {
    ...{ work, old, next },
    packOf: (input: string, ...flags: string[]) =>
      execFileSync("git", ["pack-objects", "-q", "--stdout", ...flags], { cwd: work.dir, input }),
    run: (updates: ReturnType<typeof update>[], pack: Buffer, batchSize?: number) => {
      const objects = async function* () {
        yield pack;
      };
      return importRefs({ repositories, name, caller: unknownCaller }, updates, objects, neverAborted, batchSize);
    },
    state: async () => {
      await using version = await repositories.open(name, neverAborted, { toWrite: true });
      return Object.fromEntries(Array.from(version.refs.withPrefix("refs/heads/"), (ref) => [ref.name.slice(11), ref.oid]));
    },
    [Symbol.asyncDispose]: async () => {
      for (const held of [work, node, dir]) await held[Symbol.asyncDispose]();
    },
  };
}

test("a failed import keeps the ref that it would have replaced", async () => {
  await using scene = await openScene();
  const { old, next, work, packOf, run, state } = scene;
  const pack = packOf(`${next}\n`, "--revs");
  const blob = await work.git("rev-parse", "HEAD:file");
  for (const [newOid, objects] of [
    [next, pack.subarray(0, -30)],
    [next, packOf(`${next}\n`)],
    [blob, pack],
  ] as const) {
    await expect(run([update("a", old, zero), update("a/b", zero, newOid)], objects)).rejects.toMatchObject({
      code: "failed_precondition",
    });
    expect(await state()).toEqual({ a: old, main: old, stale: old });
  }
  await run([update("a", old, zero), update("a/b", zero, next)], packOf(""));
  expect(await state()).toEqual({ "a/b": next, main: old, stale: old });
});

test("batches move no ref before all objects are checked, and delete last", async () => {
  await using scene = await openScene();
  const { old, next, packOf, run, state } = scene;
  const updates = [update("stale", old, zero), update("x", zero, old), update("y", zero, old), update("z", zero, next)];
  await expect(run(updates, packOf(""), 2)).rejects.toMatchObject({ code: "failed_precondition" });
  expect(await state()).toEqual({ a: old, main: old, stale: old });

  const outdated = [...updates.slice(0, 3), update("main", next, old)];
  await expect(run(outdated, packOf(""), 2)).rejects.toMatchObject({ message: expect.stringContaining("a ref of the source") });
  expect(await state()).toEqual({ a: old, main: old, stale: old, x: old, y: old });

  await run(
    [update("stale", old, zero), ...["main", "x", "y"].map((branch) => update(branch, old, next))],
    packOf(`${next}\n`, "--revs"),
    2,
  );
  expect(await state()).toEqual({ a: old, main: next, x: next, y: next });
});

test("an import in several transactions accepts malformed metadata too", async () => {
  await using scene = await openScene();
  const { old, work, packOf, run, state } = scene;
  const person = "Nobody 1700000000 +0000";
  const input = `tree ${await work.git("rev-parse", "HEAD^{tree}")}\nauthor ${person}\ncommitter ${person}\n\nOdd\n`;
  const odd = String(execFileSync("git", ["hash-object", "-w", "-t", "commit", "--literally", "--stdin"], { cwd: work.dir, input })).trim();
  await run([update("a", old, zero), update("a/b", zero, odd)], packOf(`${odd}\n`, "--revs"));
  expect(await state()).toEqual({ "a/b": odd, main: old, stale: old });
});
