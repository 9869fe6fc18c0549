import { randomBytes } from "node:crypto";
import { mkdtemp, readdir, readFile, rename, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { CodedError } from "../../../src/base/index.ts";
import type { Git } from "../../../src/git/index.ts";
import { encodePkt, flushPkt } from "../../../src/git/protocol/pkt-line.ts";
import { type Commit, disconnected, FixtureWrite } from "../../support/git/fixture-write.ts";
import type { GitFixture } from "../../support/git/git-fixture.ts";
import { type PushBench, packOf, pushBench, rawPush, writeObject } from "../../support/git/git-fixture-push.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";

let git: Git;
beforeAll(async () => {
  git = await startGit();
});
afterAll(() => git[Symbol.asyncDispose]());

const zero = "0".repeat(40);
const unknown = "outcome unknown (fetch and compare)";

/** Takes the repository's packs away; the function puts them back and counts its calls. */
async function losePacks(fixture: GitFixture): Promise<{ readonly repair: () => Promise<boolean>; readonly calls: () => number }> {
  const [there, away] = [join(fixture.dir, "objects", "pack"), join(fixture.dir, "away")];
  await rename(there, away);
  let calls = 0;
  const repair = async () => {
    calls++;
    if ((await readdir(fixture.dir)).includes("away")) {
      await rm(there, { recursive: true, force: true });
      await rename(away, there);
    }
    return true;
  };
  return { repair, calls: () => calls };
}

/** A pack whose one blob is a delta against a blob that the repository has. */
async function thinPush(b: PushBench): Promise<{ readonly commands: string[]; readonly pack: Uint8Array }> {
  const content = randomBytes(5000).toString("hex");
  const old = await b.work.commit("big.txt", content);
  await b.work.git("push", "-q", "origin", "main");
  const tip = await b.work.commit("big.txt", `${content}new\n`);
  const name = "thin.pack";
  await b.work.git("-c", `alias.p=!printf '%s\\n^%s\\n' ${tip} ${old} | git pack-objects -q --revs --thin --stdout >${name}`, "p");
  return { commands: [`${old} ${tip} refs/heads/main`], pack: await readFile(join(b.work.dir, name)) };
}

test("objects that are missing because of damage are found after the repair", async () => {
  await using b = await pushBench(git);
  const { repair, calls } = await losePacks(b.fixture);
  const empty = await packOf(b.work);
  const push = { commands: [`${zero} ${b.tip} refs/heads/x`], pack: empty };
  expect(await rawPush(git, b.fixture, push)).toEqual(["unpack ok", "ng refs/heads/x missing necessary objects"]);
  expect(await rawPush(git, b.fixture, { ...push, repair })).toEqual(["unpack ok", "ok refs/heads/x"]);
  expect(calls()).toBe(1);
});

test("a thin pack whose base is damaged must be pushed again after the repair", async () => {
  await using b = await pushBench(git);
  const push = await thinPush(b);
  const { repair } = await losePacks(b.fixture);
  const [refused] = await rawPush(git, b.fixture, push);
  expect(refused).toMatch(/^unpack pack has \d+ unresolved deltas?$/);
  const reason = "a damaged copy of the repository was removed; push again";
  expect(await rawPush(git, b.fixture, { ...push, repair })).toEqual([`unpack ${reason}`, `ng refs/heads/main ${reason}`]);
  expect(await rawPush(git, b.fixture, push)).toEqual(["unpack ok", "ok refs/heads/main"]);
});

test("a pack that fsck refuses is no sign of damage", async () => {
  await using b = await pushBench(git);
  const blob = Buffer.from(await b.work.git("rev-parse", "HEAD:a.txt"), "hex");
  const tree = await writeObject(b.work, "tree", Buffer.concat([Buffer.from("100644 .git\0"), blob]));
  let calls = 0;
  const repair = async () => ++calls > 0;
  const push = { commands: [`${zero} ${tree} refs/tags/x`], pack: await packOf(b.work, tree), repair };
  expect((await rawPush(git, b.fixture, push))[0]).toContain("hasDotgit");
  expect(calls).toBe(0);
});

test("a client that is not quiet sees the progress of its deltas", async () => {
  await using b = await pushBench(git);
  const push = await thinPush(b);
  const answer = async (capabilities: string) => (await rawPush(git, b.fixture, { ...push, capabilities })).join("\n");
  expect(await answer("side-band-64k quiet")).toBe("");
  expect(await answer("side-band-64k")).toContain("\x02Resolving deltas: 100% (1/1)");
});

test("`publish` gets a pack with its indexes only if a ref needs its objects", async () => {
  await using b = await pushBench(git);
  await b.work.git("push", "-q", "origin", "main:topic");
  const tree = await b.work.git("rev-parse", "HEAD^{tree}");
  const pack = await packOf(b.work, tree);
  const commands = [`${zero} ${tree} refs/heads/tree`, `${b.tip} ${zero} refs/heads/topic`];
  expect(await rawPush(git, b.fixture, { commands, pack })).toEqual([
    "unpack ok",
    "ng refs/heads/tree a branch must point at a commit",
    "ok refs/heads/topic",
  ]);
  expect(b.fixture.pushes.at(-1)?.pack).toBeUndefined();
  await b.work.git("push", "-q", "origin", "main:topic");
  await rawPush(git, b.fixture, { commands: [`${zero} ${tree} refs/tags/tree`, `${b.tip} ${zero} refs/heads/topic`], pack });
  expect(b.fixture.pushes.at(-1)?.pack).toMatchObject({
    packFile: expect.stringMatching(/\.pack$/) as string,
    indexFile: expect.stringMatching(/\.idx$/) as string,
    reverseIndexFile: expect.stringMatching(/\.rev$/) as string,
    objectCount: 1,
  });
});

test("a shallow client gets the reason that fits its history", async () => {
  await using b = await pushBench(git);
  const bad = await b.work.commit("bad.txt", "bad\n");
  const push = { commands: [`${zero} ${bad} refs/heads/bad`], pack: await packOf(b.work, bad) };
  const reasonOf = async (...shallow: string[]) => (await rawPush(git, b.fixture, { ...push, shallow }))[1];
  expect(await reasonOf(b.tip)).toBe("ng refs/heads/bad missing necessary objects");
  expect(await reasonOf(b.tip, "1".repeat(40))).toBe("ng refs/heads/bad shallow update not allowed");
});

test.each<[string, Commit]>([
  ["has no result for the ref", async () => []],
  ["has the result of another ref", async () => [{ ref: "refs/heads/y", status: "ok" }]],
  ["fails without a known outcome", () => Promise.reject(new CodedError("outcome_unknown", "the store went away"))],
  ["fails over a defect", () => Promise.reject(new CodedError("internal", "oops"))],
])("the outcome of a ref is unknown if `publish` %s", async (_what, publish) => {
  await using b = await pushBench(git);
  const push = { commands: [`${zero} ${b.tip} refs/heads/x`], pack: await packOf(b.work, b.tip) };
  expect(await rawPush(git, b.fixture, push, publish)).toEqual(["unpack ok", `ng refs/heads/x ${unknown}`]);
});

test("a push whose caller gives up while it is published ends with the caller's reason", async () => {
  await using b = await pushBench(git);
  const quarantineDir = await mkdtemp(join(tmpdir(), "gitaly-test-quarantine-"));
  const caller = new AbortController();
  const publish: Commit = async (_push, signal) => {
    caller.abort(new Error("enough"));
    signal.throwIfAborted();
    return [];
  };
  const pack = await packOf(b.work, b.tip);
  const body = (async function* () {
    yield encodePkt(`${zero} ${b.tip} refs/heads/x\0report-status`);
    yield flushPkt;
    yield pack;
  })();
  const reading = (async () => {
    for await (const _ of new FixtureWrite(git, b.fixture, quarantineDir, publish).receivePack(body, caller.signal));
  })();
  await expect(reading).rejects.toThrow("enough");
  await rm(quarantineDir, { recursive: true });
});

test("refs that are deleted need no objects", async () => {
  await using b = await pushBench(git);
  const quarantineDir = await mkdtemp(join(tmpdir(), "gitaly-test-quarantine-"));
  const deleted = { ref: "refs/heads/main", oldOid: b.tip, newOid: zero };
  const created = { ref: "refs/heads/x", oldOid: zero, newOid: "1".repeat(40) };
  expect(await disconnected(git, b.fixture, quarantineDir, [deleted])).toEqual([]);
  expect(await disconnected(git, b.fixture, quarantineDir, [deleted, created])).toEqual(["refs/heads/x"]);
  await rm(quarantineDir, { recursive: true });
});

test("a request without commands gets an empty answer", async () => {
  await using b = await pushBench(git);
  expect(await rawPush(git, b.fixture, { commands: [] })).toEqual([]);
});
