import { randomBytes } from "node:crypto";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Git } from "../../../src/git/index.ts";
import { createMetrics } from "../../../src/observability/index.ts";
import { packOf, pushBench, rawPush, writeObject } from "../../support/git/git-fixture-push.ts";
import { scriptedGit } from "../../support/git/git-fixture-scripted.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";
import type { TempRepo } from "../../support/git/temp-repo.ts";

let git: Git;
beforeAll(async () => {
  git = await startGit();
});
afterAll(() => git[Symbol.asyncDispose]());

const zero = "0".repeat(40);

interface Refused {
  readonly tip: string;
  readonly reason: string;
}

/** A commit whose author has no valid address. Git's complaint has a slash. */
async function badAuthor(work: TempRepo): Promise<Refused> {
  const tree = await work.git("rev-parse", "HEAD^{tree}");
  const text = `tree ${tree}\nauthor A <a@b.c 1700000000 +0000\ncommitter A <a@b.c> 1700000000 +0000\n\nx\n`;
  const tip = await writeObject(work, "commit", text);
  return { tip, reason: `object ${tip}: badEmail: invalid author/committer line - bad email` };
}

/** A commit whose tree has an entry `.git`. */
async function dotGit(work: TempRepo): Promise<Refused> {
  const blob = Buffer.from(await work.git("rev-parse", "HEAD:a.txt"), "hex");
  const tree = await writeObject(work, "tree", Buffer.concat([Buffer.from("100644 .git\0"), blob]));
  const author = "A <a@b.c> 1700000000 +0000";
  const tip = await writeObject(work, "commit", `tree ${tree}\nauthor ${author}\ncommitter ${author}\n\nx\n`);
  return { tip, reason: `object ${tree}: hasDotgit: contains '.git'` };
}

test.each([badAuthor, dotGit])(
  "if fsck refuses a push, the person who pushes sees the object and the reason without a terminal: %o",
  async (make) => {
    await using b = await pushBench(git);
    const { tip, reason } = await make(b.work);
    const { code, stderr } = await b.work.tryGit("push", "origin", `${tip}:refs/heads/bad`);
    expect(code).toBe(1);
    expect(stderr).toContain(`remote: error: ${reason}`);
    expect(stderr).toContain(`error: remote unpack failed: ${reason}`);
    expect(stderr).toContain(`(${reason})`);
    expect([...b.fixture.refs.keys()]).toEqual(["refs/heads/main"]);
  },
);

test.each([
  { capabilities: "report-status", lines: (reason: string) => [`unpack ${reason}`, `ng refs/heads/bad ${reason}`] },
  { capabilities: "side-band-64k quiet", lines: (reason: string) => [`\x02error: ${reason}\nfatal: fsck error in packed object`] },
])("a client with only $capabilities gets the reason too", async ({ capabilities, lines }) => {
  await using b = await pushBench(git);
  const { tip, reason } = await badAuthor(b.work);
  const pack = await packOf(b.work, tip);
  expect(await rawPush(git, b.fixture, { commands: [`${zero} ${tip} refs/heads/bad`], pack, capabilities })).toEqual(lines(reason));
});

test.each([
  ["unable to create temporary file '/srv/my cache/tmp_pack_1': No space left on device", "unable to create temporary file '[path]"],
  ["write error: No space left on device", "write error: No space left on device"],
])("the client gets git's message about a full disk, but no path of the server: %s", async (text, shown) => {
  await using failing = await scriptedGit(
    "index-pack",
    `echo "error: at $GIT_OBJECT_DIRECTORY/pack" >&2; echo "fatal: ${text}" >&2; exit 128`,
  );
  await using b = await pushBench(git);
  const tip = await b.work.commit("b.txt", "b\n");
  const push = { commands: [`${zero} ${tip} refs/heads/x`], pack: await packOf(b.work, tip) };
  for (const capabilities of ["report-status", "side-band-64k"]) {
    const answer = (await rawPush(failing.git, b.fixture, { ...push, capabilities })).join("\n");
    expect(answer).toContain(shown);
    expect(answer).not.toMatch(/\/(srv|tmp|var)|gitaly-test/);
  }
});

test("a pack that is larger than allowed is refused", async () => {
  await using limited = { git: await startGit({ maxPackBytes: 100_000 }), [Symbol.asyncDispose]: () => limited.git[Symbol.asyncDispose]() };
  await using b = await pushBench(limited.git);
  await b.work.commit("big.bin", randomBytes(90_000));
  await b.work.git("push", "-q", "origin", "main");
  await b.work.commit("big.bin", randomBytes(110_000));
  const { code, stderr } = await b.work.tryGit("push", "origin", "main");
  expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringContaining("pack exceeds maximum allowed size") as string });
});

test("an atomic push moves no ref if git refuses one of them", async () => {
  await using b = await pushBench(git);
  const tree = await b.work.git("rev-parse", "HEAD^{tree}");
  const commands = [`${zero} ${b.tip} refs/heads/good`, `${zero} ${tree} refs/heads/bad`];
  const push = { commands, pack: await packOf(b.work, b.tip, tree) };
  expect(await rawPush(git, b.fixture, { ...push, capabilities: "report-status atomic" })).toEqual([
    "unpack ok",
    "ng refs/heads/good atomic push failure",
    "ng refs/heads/bad a branch must point at a commit",
  ]);
  expect([...b.fixture.refs.keys()]).toEqual(["refs/heads/main"]);
  expect(await rawPush(git, b.fixture, push)).toContain("ok refs/heads/good");
});

test("a pack that fsck refuses is indexed only once", async () => {
  const metrics = createMetrics();
  await using counted = { git: await startGit({}, metrics), [Symbol.asyncDispose]: () => counted.git[Symbol.asyncDispose]() };
  await using b = await pushBench(git);
  const { tip } = await badAuthor(b.work);
  await rawPush(counted.git, b.fixture, { commands: [`${zero} ${tip} refs/heads/bad`], pack: await packOf(b.work, tip) });
  expect(await metrics.expose()).toContain('gitaly_cluster_git_commands_total{command="index-pack"} 1\n');
});

test.each([
  ["after git indexed the pack", "index-pack", 'git "$@"; rm -r "$GIT_OBJECT_DIRECTORY/pack"'],
  ["before git checks the history", "rev-list", 'rm -r "$GIT_OBJECT_DIRECTORY/pack"; exec git "$@"'],
])("a person whose objects were removed from the server's disk %s is asked to push again", async (_when, command, line) => {
  await using scripted = await scriptedGit(command, line);
  await using b = await pushBench(git);
  const tip = await b.work.commit("b.txt", "b\n");
  const objects = await b.work.git("rev-parse", tip, `${tip}^{tree}`, `${tip}:b.txt`);
  const push = { commands: [`${b.tip} ${tip} refs/heads/main`], pack: await packOf(b.work, ...objects.split("\n")) };
  const reason = "the server lost files that this push needs; push again";
  expect(await rawPush(scripted.git, b.fixture, push)).toEqual([`unpack ${reason}`, `ng refs/heads/main ${reason}`]);
  expect(await rawPush(git, b.fixture, push)).toEqual(["unpack ok", "ok refs/heads/main"]);
});

test.each(["index-pack", "rev-list"])("a person whose push ended because the server killed %s is asked to push again", async (command) => {
  await using scripted = await scriptedGit(command, "kill -9 $$");
  await using b = await pushBench(git);
  const tip = await b.work.commit("b.txt", "b\n");
  const objects = await b.work.git("rev-parse", tip, `${tip}^{tree}`, `${tip}:b.txt`);
  const push = { commands: [`${b.tip} ${tip} refs/heads/main`], pack: await packOf(b.work, ...objects.split("\n")) };
  const reason = "git was killed on the server, which may be short of memory; push again";
  expect(await rawPush(scripted.git, b.fixture, push)).toEqual([`unpack ${reason}`, `ng refs/heads/main ${reason}`]);
  expect(await rawPush(git, b.fixture, push)).toEqual(["unpack ok", "ok refs/heads/main"]);
});
