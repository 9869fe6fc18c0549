import { randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import type { Git, GitOptions } from "../../../src/git/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { packOf, pushBench, rawPush, writeObject } from "../../support/git/git-fixture-push.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";
import { GitHttpFront } from "../../support/git/git-http-front.ts";

const started: Git[] = [];
async function startLimited(options: Partial<GitOptions>): Promise<Git> {
  const git = await startGit(options);
  started.push(git);
  return git;
}
afterEach(async () => {
  await Promise.all(started.splice(0).map((git) => git[Symbol.asyncDispose]()));
});

test("whoever pushes a pack that is far too large is told so after it was sent", async () => {
  await using b = await pushBench(await startLimited({ maxPackBytes: 100_000 }));
  await b.work.commit("big.bin", randomBytes(3_000_000));
  const { code, stderr } = await b.work.tryGit("push", "origin", "main");
  expect([code, stderr]).toEqual([1, expect.stringMatching(/remote unpack failed: pack exceeds maximum allowed size \(97\.66 KiB\)/)]);
  expect(b.fixture.refs.get("refs/heads/main")?.oid).toBe(b.tip);
});

test("an object counts with its unpacked size, and not if the repository has it already", async () => {
  await using b = await pushBench(await startLimited({}));
  const old = randomBytes(60_000);
  await b.work.commit("old.bin", old);
  await b.work.git("push", "-q", "origin", "main");
  await using limited = await GitHttpFront.start(await startLimited({ maxNewObjectBytes: 50_000 }), b.fixture);
  // The client sends the difference to the old file, which git adds to the pack.
  const kept = await b.work.commit("old.bin", old.subarray(0, 49_000));
  await b.work.git("push", "-q", limited.url, "main");
  await b.work.commit("zeros.bin", Buffer.alloc(50_001));
  const blob = await b.work.git("rev-parse", "HEAD:zeros.bin");
  const { code, stderr } = await b.work.tryGit("push", limited.url, "main");
  expect([code, stderr]).toEqual([
    1,
    expect.stringContaining(`(object ${blob} has 50001 bytes, and the server takes at most 50000 for each object)`),
  ]);
  expect(b.fixture.refs.get("refs/heads/main")?.oid).toBe(kept);
});

test("a large object is also found among many that the repository has already", async () => {
  await using b = await pushBench(await startLimited({}));
  const old: string[] = [];
  for (let i = 0; i < 120; i++) await writeFile(join(b.work.dir, `${i}.bin`), randomBytes(10_000));
  await b.work.git("add", ".");
  const tip = await b.work.commit("a.txt", "many\n");
  await b.work.git("push", "-q", "origin", "main");
  for (const line of (await b.work.git("ls-tree", "HEAD")).split("\n")) old.push(line.slice(12, 52));
  const next = await b.work.commit("new.bin", randomBytes(10_000));
  const added = [next, await b.work.git("rev-parse", "HEAD^{tree}"), await b.work.git("rev-parse", "HEAD:new.bin")];
  const limited = await startLimited({ maxNewObjectBytes: 9000 });
  const push = { commands: [`${tip} ${next} refs/heads/main`], pack: await packOf(b.work, ...old, ...added) };
  expect((await rawPush(limited, b.fixture, push))[0]).toContain(`object ${added[2]} has 10000 bytes`);
});

const person = "A <a@b.c> 1700000000 +0000";

test("an operator decides which findings of fsck refuse a push", async () => {
  const git = await startLimited({ fsck: { pushedObjects: { bademail: "warn", zeropaddedfilemode: "error" }, storedObjects: {} } });
  await using b = await pushBench(git);
  const tree = await b.work.git("rev-parse", "HEAD^{tree}");
  const badEmail = await writeObject(b.work, "commit", `tree ${tree}\nauthor A <a@b.c 1700000000 +0000\ncommitter ${person}\n\nx\n`);
  await b.work.git("push", "-q", "origin", `${badEmail}:refs/heads/tolerated`);
  const blob = Buffer.from(await b.work.git("rev-parse", "HEAD:a.txt"), "hex");
  const padded = await writeObject(b.work, "tree", Buffer.concat([Buffer.from("0100644 a.txt\0"), blob]));
  const commit = await writeObject(b.work, "commit", `tree ${padded}\nauthor ${person}\ncommitter ${person}\n\nx\n`);
  const { stderr } = await b.work.tryGit("push", "origin", `${commit}:refs/heads/refused`);
  expect(stderr).toContain(`remote unpack failed: object ${padded}: zeroPaddedFilemode`);
});

test.each([
  ["nosuchthing", "Unhandled message id: nosuchthing"],
  ["nulinheader", "Cannot demote nulinheader to warn"],
])("a node does not start with the severity of %s, which git refuses", async (name, problem) => {
  const severities = { [name]: "warn" } as const;
  const expected = { code: "bad_config", fields: { name, problem } };
  expect(await failureOf(startGit({ fsck: { pushedObjects: severities, storedObjects: {} } }))).toMatchObject(expected);
  expect(await failureOf(startGit({ fsck: { pushedObjects: {}, storedObjects: severities } }))).toMatchObject(expected);
});
