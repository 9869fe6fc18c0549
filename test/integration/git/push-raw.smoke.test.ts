import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../src/base/index.ts";
import type { Git, PushReport } from "../../../src/git/index.ts";
import { encodePkt, flushPkt, PktReader } from "../../../src/git/protocol/pkt-line.ts";
import type { RefResult } from "../../../src/refs/index.ts";
import type { WriteRequest } from "../../../src/repository/write/write-request.ts";
import { type Commit, disconnected, FixtureWrite } from "../../support/git/fixture-write.ts";
import { GitFixture } from "../../support/git/git-fixture.ts";
import { packOf, pushBench, rawPush, writeObject } from "../../support/git/git-fixture-push.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";
import { runGit } from "../../support/git/stock-git.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";

let git: Git;
beforeAll(async () => {
  git = await startGit();
});
afterAll(() => git[Symbol.asyncDispose]());

const zero = "0".repeat(40);

test("simultaneous pushes to different refs all succeed; of those to one ref, exactly one succeeds", async () => {
  await using b = await pushBench(git);
  const pack = await packOf(b.work, b.tip);
  const distinct = Array.from({ length: 30 }, (_, i) =>
    rawPush(git, b.fixture, { commands: [`${zero} ${b.tip} refs/heads/own/${i}`], pack }),
  );
  for (const lines of await Promise.all(distinct)) expect(lines[0]).toBe("unpack ok");
  expect(b.fixture.refs.size).toBe(31);
  const same = Array.from({ length: 8 }, () => rawPush(git, b.fixture, { commands: [`${zero} ${b.tip} refs/heads/same`], pack }));
  const answers = (await Promise.all(same)).map((lines) => lines[1]);
  expect(answers.filter((line) => line === "ok refs/heads/same")).toHaveLength(1);
  expect(answers.filter((line) => line === "ng refs/heads/same stale info")).toHaveLength(7);
});

test("a push with hundreds of different tips finds new, old, tagged and missing ones", async () => {
  await using b = await pushBench(git);
  const commit = (at: number) => `commit refs/heads/many\ncommitter A <a@example.com> ${at} +0000\ndata 0\n\n`;
  const input = Buffer.from(Array.from({ length: 1100 }, (_, at) => commit(at)).join(""));
  await runGit(["-C", b.work.dir, "fast-import", "--quiet"], { input });
  await b.work.git("tag", "-m", "x", "v1", "many");
  const commits = (await b.work.git("rev-list", "many")).split("\n");
  const [tag = "", tree = ""] = (await b.work.git("rev-parse", "v1", "many^{tree}")).split("\n");
  const commands = [...commits, b.tip, tag, "1".repeat(40)].map((oid, at) => `${zero} ${oid} refs/tags/${at}`);
  const lines = await rawPush(git, b.fixture, { commands, pack: await packOf(b.work, ...commits, tag, tree) });
  expect(lines.filter((line) => !line.startsWith("ok "))).toEqual(["unpack ok", "ng refs/tags/1102 missing necessary objects"]);
  expect(b.fixture.refs.get("refs/tags/1101")).toMatchObject({ oid: tag, peeled: commits[0] });
});

test("ref names that are not UTF-8 keep their bytes", async () => {
  await using b = await pushBench(git);
  const lines = await rawPush(git, b.fixture, { commands: [`${zero} ${b.tip} refs/heads/caf\xe9`], pack: await packOf(b.work, b.tip) });
  expect(lines).toEqual(["unpack ok", "ok refs/heads/caf\xe9"]);
  expect(b.fixture.refs.get("refs/heads/caf\xe9")?.oid).toBe(b.tip);
});

test("SHA-256 repositories accept pushes, and neither format accepts pushes of the other", async () => {
  await using b = await pushBench(git, "sha256");
  expect(b.fixture.refs.get("refs/heads/main")?.oid).toHaveLength(64);
  await b.work.git("tag", "-m", "x", "v1");
  await b.work.git("push", "-q", "origin", "v1");
  expect(b.fixture.refs.get("refs/tags/v1")?.peeled).toBe(b.tip);
  await using other = await pushBench(git);
  const { code, stderr } = await b.work.tryGit("push", other.front.url, "main");
  expect(code).not.toBe(0);
  expect(stderr).toMatch(/hash|algorithm|object format/);
  const lines = await rawPush(git, other.fixture, {
    commands: [`${"0".repeat(64)} ${b.tip} refs/heads/x`],
    capabilities: "report-status object-format=sha256",
  });
  const reason = "the push has sha256 ids, but the repository has sha1 ids";
  expect(lines).toEqual([`unpack ${reason}`, `ng refs/heads/x ${reason}`]);
});

test("a ref that lacks an object is refused, and the others move", async () => {
  await using b = await pushBench(git);
  const good = await b.work.commit("good.txt", "good\n");
  const goodObjects = [good, await b.work.git("rev-parse", "HEAD^{tree}"), await b.work.git("rev-parse", "HEAD:good.txt")];
  const bad = await b.work.commit("bad.txt", "bad\n");
  const badTree = await b.work.git("rev-parse", "HEAD^{tree}");
  const pack = await packOf(b.work, ...goodObjects, bad, badTree);
  const commands = [`${zero} ${good} refs/heads/good`, `${zero} ${bad} refs/heads/bad`, `${zero} ${"1".repeat(40)} refs/heads/absent`];
  expect(await rawPush(git, b.fixture, { commands, pack })).toEqual([
    "unpack ok",
    "ok refs/heads/good",
    "ng refs/heads/bad missing necessary objects",
    "ng refs/heads/absent missing necessary objects",
  ]);
  expect(b.fixture.refs.get("refs/heads/good")?.oid).toBe(good);
  expect(b.fixture.refs.has("refs/heads/bad")).toBe(false);
});

test("all refs are refused if the pack is damaged, cut short or missing", async () => {
  await using b = await pushBench(git);
  const tip = await b.work.commit("c.txt", "c\n");
  const pack = await packOf(b.work, tip, await b.work.git("rev-parse", "HEAD^{tree}"), await b.work.git("rev-parse", "HEAD:c.txt"));
  const commands = [`${zero} ${tip} refs/heads/x`];
  const damaged = Buffer.from(pack);
  damaged.writeUInt8(damaged.readUInt8(30) ^ 0xff, 30);
  for (const bytes of [damaged, pack.subarray(0, pack.length - 25), Buffer.alloc(0), Buffer.from("PACK but not really one")]) {
    const [unpack, ref] = await rawPush(git, b.fixture, { commands, pack: bytes });
    expect(unpack).toMatch(/^unpack (?!ok)[^/]+$/);
    expect(ref).toBe(`ng refs/heads/x ${unpack?.slice("unpack ".length)}`);
  }
  expect(b.fixture.refs.size).toBe(1);
});

test("mistakes that many old repositories have are accepted", async () => {
  await using b = await pushBench(git);
  const author = "A <a@b.c> 1700000000 +51800";
  const text = `tree ${await b.work.git("rev-parse", "HEAD^{tree}")}\nauthor ${author}\ncommitter ${author}\n\nx\n`;
  const tip = await writeObject(b.work, "commit", text);
  const lines = await rawPush(git, b.fixture, { commands: [`${zero} ${tip} refs/heads/old`], pack: await packOf(b.work, tip) });
  expect(lines).toEqual(["unpack ok", "ok refs/heads/old"]);
});

test("a dangerous .gitmodules is refused, even if the pack lacks another object and has the file before its tree", async () => {
  await using b = await pushBench(git);
  const bad = await b.work.commit(".gitmodules", '[submodule "x"]\n\tpath = x\n\turl = -u./payload\n');
  const file = await b.work.git("rev-parse", "HEAD:.gitmodules");
  const objects = [file, bad, await b.work.git("rev-parse", "HEAD^{tree}")];
  const lacking = await b.work.commit("lacking.txt", "lacking\n");
  const lackingTree = await b.work.git("rev-parse", "HEAD^{tree}");
  for (const pack of [await packOf(b.work, ...objects), await packOf(b.work, ...objects, lacking, lackingTree)]) {
    const lines = await rawPush(git, b.fixture, { commands: [`${zero} ${bad} refs/heads/bad`], pack });
    const reason = `object ${file}: gitmodulesUrl: disallowed submodule url: -u./payload`;
    expect(lines).toEqual([`unpack ${reason}`, `ng refs/heads/bad ${reason}`]);
  }
});

test("a branch must point at a commit", async () => {
  await using b = await pushBench(git);
  const tree = await b.work.git("rev-parse", "HEAD^{tree}");
  const lines = await rawPush(git, b.fixture, { commands: [`${zero} ${tree} refs/heads/tree`], pack: await packOf(b.work, tree) });
  expect(lines).toEqual(["unpack ok", "ng refs/heads/tree a branch must point at a commit"]);
});

test("invalid ref names and names that look like options do no harm", async () => {
  await using b = await pushBench(git);
  const canary = join(b.work.dir, "pwn");
  const pack = await packOf(b.work, b.tip);
  const commands = [
    `${zero} ${b.tip} --upload-pack=touch`,
    `${zero} ${b.tip} refs/heads/--upload-pack=touch ${canary}`,
    `${zero} ${b.tip} refs/heads/--output=${canary.replaceAll("/", "-")}`,
    `${zero} ${b.tip} refs/one`,
    `${zero} ${b.tip} refs/heads/../../x`,
    `${zero} ${b.tip} refs/heads/twice`,
    `${zero} ${b.tip} refs/heads/twice`,
  ];
  const lines = await rawPush(git, b.fixture, { commands, pack });
  expect(lines.map((line) => line.replace(/ refs\/.*?(?= (funny|multiple)|$)/, ""))).toEqual([
    "unpack ok",
    "ng --upload-pack=touch funny refname",
    "ng funny refname",
    "ok",
    "ng funny refname",
    "ng funny refname",
    "ng multiple updates for ref not allowed",
    "ng multiple updates for ref not allowed",
  ]);
  await using clone = await TempRepo.create({ init: false });
  await clone.git("clone", "-q", b.front.url, ".");
  expect(existsSync(canary)).toBe(false);
});

test("the report says for each ref that its outcome is unknown, or why publishing failed", async () => {
  await using b = await pushBench(git);
  const codes: unknown[] = [];
  const onReport = ({ error }: PushReport) => codes.push(CodedError.is(error) ? error.code : error);
  const push = { commands: [`${zero} ${b.tip} refs/heads/x`], pack: await packOf(b.work, b.tip), onReport };
  const unknown = async (checked: WriteRequest): Promise<RefResult[]> =>
    checked.commands.map(({ ref }) => ({ ref, status: "unknown", reason: "store went away" }));
  expect(await rawPush(git, b.fixture, push, unknown)).toEqual(["unpack ok", "ng refs/heads/x outcome unknown (fetch and compare)"]);
  const down = () => Promise.reject(new CodedError("store_unavailable", "object store does not answer"));
  expect(await rawPush(git, b.fixture, push, down)).toEqual(["unpack ok", "ng refs/heads/x object store does not answer"]);
  const defect = () => Promise.reject(new Error("oops"));
  expect(await rawPush(git, b.fixture, push, defect)).toEqual(["unpack ok", "ng refs/heads/x outcome unknown (fetch and compare)"]);
  expect(codes).toEqual(["outcome_unknown", undefined, "outcome_unknown"]);
});

test("the client gets only keep-alive packets until publishing is done", async () => {
  await using quick = { git: await startGit({ keepAliveMs: 20 }), [Symbol.asyncDispose]: () => quick.git[Symbol.asyncDispose]() };
  await using b = await pushBench(git);
  const quarantineDir = await mkdtemp(join(tmpdir(), "gitaly-test-quarantine-"));
  let finish = () => {};
  const mayFinish = new Promise<void>((resolve) => {
    finish = resolve;
  });
  const publish: Commit = async (checked) => {
    await mayFinish;
    return await b.fixture.publish(checked);
  };
  const body = (async function* () {
    yield encodePkt(`${zero} ${b.tip} refs/heads/x\0report-status side-band-64k quiet`);
    yield flushPkt;
    yield await packOf(b.work, b.tip);
  })();
  const reader = new PktReader(
    { maxBytes: 100_000 },
    new FixtureWrite(quick.git, b.fixture, quarantineDir, publish).receivePack(body, neverAborted),
  );
  for (let i = 0; i < 3; i++) expect(await reader.next()).toEqual({ type: "data", payload: Buffer.of(1) });
  finish();
  let pkt = await reader.next();
  while (pkt?.type === "data" && pkt.payload.length === 1) pkt = await reader.next();
  expect(pkt).toMatchObject({ type: "data" });
  expect(b.fixture.refs.has("refs/heads/x")).toBe(true);
  await reader.drain(1000);
  await rm(quarantineDir, { recursive: true });
});

test("a second check finds the refs whose objects the new base does not have", async () => {
  await using b = await pushBench(git);
  await using other = await GitFixture.create();
  const quarantineDir = await mkdtemp(join(tmpdir(), "gitaly-test-quarantine-"));
  const commands = [{ ref: "refs/heads/x", oldOid: zero, newOid: b.tip }];
  expect(await disconnected(git, b.fixture, quarantineDir, commands)).toEqual([]);
  expect(await disconnected(git, other, quarantineDir, commands)).toEqual(["refs/heads/x"]);
  await rm(quarantineDir, { recursive: true });
});
