import { execFileSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { appendFile, mkdir, rename, rm, symlink, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { neverAborted, unknownCaller } from "../../../src/base/index.ts";
import { encodePkt, flushPkt } from "../../../src/git/protocol/pkt-line.ts";
import { writeRef } from "../../../src/repository/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { readAll } from "../../support/base/read-all.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { until } from "../../support/base/until.ts";
import { packOf } from "../../support/git/git-fixture-push.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { startPagesNode } from "../../support/http/pages-node.ts";
import { named, type StandaloneNode, startStandaloneNode } from "../../support/repository/standalone-node.ts";

// What other programs do to repositories while the node serves them.

let dir: Awaited<ReturnType<typeof tempDir>>;
let node: StandaloneNode;
let work: TempRepo;
let tips: string[];
beforeAll(async () => {
  dir = await tempDir();
  node = await startStandaloneNode(dir.path);
  work = await TempRepo.create();
  tips = [];
  for (const text of ["one", "two", "three"]) tips.push(await work.commit("a.txt", `${text}\n`));
  await work.git("tag", "-m", "first", "v1", tips[0] as string);
});
afterAll(async () => {
  await work[Symbol.asyncDispose]();
  await node[Symbol.asyncDispose]();
  await dir[Symbol.asyncDispose]();
});

const at = (path: string, ...more: string[]) => join(node.root, path, ...more);
const onDisk = (path: string, ...args: string[]) => execFileSync("git", ["-C", at(path), ...args], { encoding: "utf8" }).trimEnd();
const open = (path: string) => node.repositories.open(named(path), neverAborted);
const refsOf = async (path: string) => {
  await using version = await open(path);
  return [...version.refs.withPrefix("")].map(({ name, oid, peeled }) => [name, oid, ...(peeled ? [peeled] : [])].join(" "));
};
/** A mirror of the work tree's refs, made by stock git. */
const mirror = (path: string, ...options: string[]) =>
  execFileSync("git", ["clone", "-q", "--mirror", ...options, `file://${work.dir}`, at(path)], { stdio: "pipe" });

test("refs are listed as stock git lists them, loose, packed, symbolic and mixed", async () => {
  mirror("refs.git");
  const expected = () =>
    onDisk("refs.git", "for-each-ref", "--format=%(refname) %(objectname) %(*objectname)")
      .split("\n")
      .map((l) => l.trim());
  expect(await refsOf("refs.git")).toEqual(expected());
  onDisk("refs.git", "symbolic-ref", "refs/remotes/origin/HEAD", "refs/heads/main");
  onDisk("refs.git", "update-ref", "refs/heads/main", tips[0] as string);
  onDisk("refs.git", "update-ref", "refs/tags/copy", onDisk("refs.git", "rev-parse", "v1"));
  expect(await refsOf("refs.git")).toEqual(expected());
  onDisk("refs.git", "pack-refs", "--all");
  onDisk("refs.git", "update-ref", "-d", "refs/tags/v1");
  expect(await refsOf("refs.git")).toEqual(expected());
  expect(expected()).toHaveLength(3);
});

test("HEAD keeps its branch when the symbolic ref that it names goes or leads elsewhere", async () => {
  for (const [path, change] of [
    ["led1.git", (url: string) => work.git("push", "-q", url, ":refs/heads/master")],
    ["led2.git", () => node.repositories.setSymbolicRef(named("led2.git"), "refs/heads/master", undefined, neverAborted)],
    ["led3.git", () => node.repositories.setSymbolicRef(named("led3.git"), "refs/heads/master", "refs/heads/dev", neverAborted)],
  ] as const) {
    mirror(path);
    onDisk(path, "symbolic-ref", "refs/heads/master", "refs/heads/main");
    onDisk(path, "symbolic-ref", "HEAD", "refs/heads/master");
    await using version = await open(path);
    expect(version.head).toBe("refs/heads/main");
    await change(`${node.url}/${path}`);
    expect(onDisk(path, "symbolic-ref", "HEAD")).toBe("refs/heads/main");
    expect(onDisk(path, "rev-parse", "HEAD")).toBe(onDisk(path, "rev-parse", "main"));
  }
});

test("a ref that is written in place, at once and without another size, is seen by the next call", async () => {
  mirror("inplace.git");
  for (const tip of [...tips, ...tips]) {
    await writeFile(at("inplace.git", "refs/heads/main"), `${tip}\n`);
    expect(await refsOf("inplace.git")).toContain(`refs/heads/main ${tip}`);
  }
  await rm(at("inplace.git", "refs/heads/main"));
  await writeFile(at("inplace.git", "refs/heads/broken"), "");
  expect(await refsOf("inplace.git")).toEqual(expect.not.arrayContaining([expect.stringContaining("broken")]) as string[]);
});

test("packed-refs of old versions of git are read, also unsorted and without what tags lead to", async () => {
  mirror("old.git");
  const tag = onDisk("old.git", "rev-parse", "v1");
  for (const header of ["", "# pack-refs with: peeled \n"]) {
    await writeFile(at("old.git", "packed-refs"), `${header}${tag} refs/tags/v1\n${tips[1]} refs/heads/old\n`);
    expect(await refsOf("old.git")).toEqual([`refs/heads/old ${tips[1]}`, `refs/tags/v1 ${tag} ${tips[0]}`]);
  }
  await writeFile(at("old.git", "packed-refs"), `nonsense\n`);
  expect(await failureOf(open("old.git"))).toMatchObject({ code: "corrupt" });
});

test("a detached HEAD can be cloned and names no branch", async () => {
  mirror("detached.git");
  await writeFile(at("detached.git", "HEAD"), `${tips[0]}\n`);
  await using version = await open("detached.git");
  expect((await version.readObject("HEAD", { as: "commit" }, neverAborted))?.oid).toBe(tips[0]);
  for (const protocol of ["0", "2"]) {
    await using clone = await TempRepo.create({ init: false });
    await clone.git("-c", `protocol.version=${protocol}`, "clone", "-q", `${node.url}/detached.git`, ".");
    expect(await clone.git("rev-parse", "HEAD")).toBe(tips[0]);
    expect((await clone.tryGit("symbolic-ref", "-q", "HEAD")).code).toBe(1);
  }
});

test("objects of an alternate are found as soon as it is named", async () => {
  mirror("pool.git");
  execFileSync("git", ["init", "-q", "--bare", at("deep/member.git")]);
  const find = async () => (await (await open("deep/member.git")).readObject(tips[2] as string, { as: "commit" }, neverAborted))?.oid;
  expect(await find()).toBeUndefined();
  await writeFile(at("deep/member.git", "objects/info/alternates"), "../../../pool.git/objects\n");
  expect(await find()).toBe(tips[2]);
  onDisk("deep/member.git", "update-ref", "refs/heads/main", tips[2] as string);
  await using clone = await TempRepo.create({ init: false });
  await clone.git("clone", "-q", `${node.url}/deep/member.git`, ".");
  const next = await clone.commit("b.txt", "next\n");
  await clone.git("push", "-q", "origin", "HEAD:refs/heads/next");
  expect(onDisk("deep/member.git", "rev-parse", "next")).toBe(next);
});

test("the history of a shallow repository ends where it was cut", async () => {
  mirror("shallow.git", "--depth=1");
  await using version = await open("shallow.git");
  const find = async (revision: string) => (await version.readObject(revision, { as: "commit" }, neverAborted))?.oid;
  expect([await find("main"), await find("main~1"), await find("main^")]).toEqual([tips[2], undefined, undefined]);
});

test("a missing object that a ref names is damage, and says so", async () => {
  mirror("damaged.git");
  await writeFile(at("damaged.git", "refs/heads/lost"), `${"1".repeat(40)}\n`);
  await using version = await open("damaged.git");
  expect(await failureOf(version.readObject("lost", { as: "commit" }, neverAborted))).toMatchObject({ code: "corrupt" });
});

test("a directory that lacks a part of a repository is refused with the name of the part", async () => {
  mirror("broken.git");
  await rename(at("broken.git", "refs"), at("broken.git", "refs-away"));
  expect(await failureOf(open("broken.git"))).toMatchObject({ code: "failed_precondition", fields: { missing: ["refs"] } });
  await rename(at("broken.git", "refs-away"), at("broken.git", "refs"));
  await writeFile(at("broken.git", "HEAD"), "");
  expect(await failureOf(open("broken.git"))).toMatchObject({ code: "failed_precondition" });
  await mkdir(at("plain"));
  expect(await failureOf(open("plain"))).toMatchObject({ code: "repository_not_found" });
});

test("the checksum of a repository with a broken HEAD fails with DATA_LOSS, as Rails expects", async () => {
  await using started = await startPagesNode("plain disk");
  const caller = new GitalyCaller(started.addresses);
  const repository = await caller.create();
  await writeFile(join(started.storageDir, repository.relativePath, "HEAD"), "");
  expect((await caller.failure("gitaly.RepositoryService/CalculateChecksum", { repository })).code).toBe(status.DATA_LOSS);
});

test("no link leads out of the storage", async () => {
  await using outside = await tempDir();
  execFileSync("git", ["init", "-q", "--bare", join(outside.path, "secret.git")]);
  await symlink(outside.path, at("link"));
  expect(await failureOf(open("link/secret.git"))).toMatchObject({ code: "invalid_path" });
  const options = { objectFormat: "sha1", head: "refs/heads/main", headChosen: false } as const;
  expect(await failureOf(node.repositories.create(named("link/new.git"), options, neverAborted))).toMatchObject({ code: "invalid_path" });
  expect(await failureOf(open("+gitaly/tmp"))).toMatchObject({ code: "invalid_path" });
  expect(await node.repositories.list({ storageName: "default", prefix: "link", after: "", limit: 10 }, neverAborted)).toEqual([]);
});

test("the repository's own configuration hides refs and forbids pushes", async () => {
  mirror("config.git");
  onDisk("config.git", "update-ref", "refs/internal/x", tips[0] as string);
  onDisk("config.git", "update-ref", "refs/heads/other", tips[0] as string);
  const listed = () => work.git("ls-remote", `${node.url}/config.git`);
  expect(await listed()).toContain("refs/internal/x");
  onDisk("config.git", "config", "transfer.hideRefs", "refs/internal");
  expect(await listed()).not.toContain("refs/internal/x");
  onDisk("config.git", "config", "receive.denyDeletes", "true");
  onDisk("config.git", "config", "receive.denyNonFastForwards", "true");
  const push = (...refs: string[]) => work.tryGit("push", `${node.url}/config.git`, ...refs);
  expect((await push("main:refs/internal/y")).stderr).toContain("deny updating a hidden ref");
  expect((await push(":other")).stderr).toContain("deletion prohibited");
  expect((await push(`+${tips[0]}:main`)).stderr).toContain("non-fast-forward");
  expect((await push("main:other")).code).toBe(0);
  // What is written without a push is not bound by rules for pushes.
  const wish = { ref: "refs/internal/y", newRevision: tips[0] as string, oldRevision: undefined };
  await writeRef(node.repositories, named("config.git"), wish, neverAborted, unknownCaller);
  expect(onDisk("config.git", "rev-parse", "refs/internal/y")).toBe(tips[0]);
  await appendFile(at("config.git", "config"), "[broken\n");
  expect(await failureOf(open("config.git"))).toMatchObject({ code: "failed_precondition" });
});

test("a push does not move the branch that a work tree has checked out, unless the repository allows it", async () => {
  execFileSync("git", ["clone", "-q", `file://${work.dir}`, at("tree")]);
  const push = (...refs: string[]) => work.tryGit("push", `${node.url}/tree/.git`, ...refs);
  const { code, stderr } = await push(`+${tips[0]}:refs/heads/main`, `${tips[0]}:refs/heads/free`);
  expect([code, stderr]).toEqual([1, expect.stringMatching(/new branch.*free[\s\S]*main \(branch is currently checked out\)/)]);
  onDisk("tree", "config", "receive.denyCurrentBranch", "ignore");
  expect(await push(`+${tips[0]}:refs/heads/main`)).toMatchObject({ code: 0 });
});

test("what git fsck complains of is shown", async () => {
  mirror("odd.git");
  const person = "A <a@b.example> 01700000000 +0000";
  await writeFile(
    at("odd.git", "commit"),
    `tree ${onDisk("odd.git", "rev-parse", "main^{tree}")}\nauthor ${person}\ncommitter ${person}\n\nx\n`,
  );
  const odd = onDisk("odd.git", "hash-object", "-t", "commit", "--literally", "-w", "commit");
  onDisk("odd.git", "update-ref", "refs/heads/odd", odd);
  await using version = await open("odd.git");
  expect(await version.fsck(neverAborted)).toMatch(new RegExp(`^error in commit ${odd}: zeroPaddedDate: .*\n$`));
});

test("hooks of the repository are not run", async () => {
  mirror("hooks.git");
  for (const hook of ["reference-transaction", "update", "pre-receive", "post-update"]) {
    await writeFile(at("hooks.git", "hooks", hook), `#!/bin/sh\ntouch ${at("hooks.git")}/ran\nexit 1\n`, { mode: 0o755 });
  }
  await work.git("push", "-q", `${node.url}/hooks.git`, "main:refs/heads/hooked");
  expect(onDisk("hooks.git", "rev-parse", "hooked")).toBe(tips[2]);
  expect(existsSync(at("hooks.git", "ran"))).toBe(false);
});

test.each(["master", "main"])("the first push makes HEAD a branch that git accepted, also if HEAD named %s before", async (branch) => {
  const path = `first-${branch}.git`;
  execFileSync("git", ["init", "-q", "--bare", `--initial-branch=${branch}`, at(path)]);
  await writeFile(at(path, "refs/heads/main.lock"), "");
  await utimes(at(path, "refs/heads/main.lock"), 1, 1);
  const { code, stderr } = await work.tryGit("push", `${node.url}/${path}`, "main", "main:topic");
  expect([code, stderr]).toEqual([1, expect.stringContaining("main.lock exists")]);
  expect(onDisk(path, "symbolic-ref", "HEAD")).toBe("refs/heads/topic");
});

test("the first push reports the refs that moved although HEAD is locked", async () => {
  execFileSync("git", ["init", "-q", "--bare", "--initial-branch=main", at("head-locked.git")]);
  for (const lock of ["refs/heads/main.lock", "HEAD.lock"]) {
    await writeFile(at("head-locked.git", lock), "");
    await utimes(at("head-locked.git", lock), 1, 1);
  }
  const { stderr } = await work.tryGit("push", `${node.url}/head-locked.git`, "main", "main:topic");
  expect(stderr).toMatch(/\[new branch\] +main -> topic/);
  expect(onDisk("head-locked.git", "rev-parse", "topic")).toBe(tips[2]);
});

test("the first push keeps a HEAD that somebody chose with stock git, if it brings that branch", async () => {
  execFileSync("git", ["init", "-q", "--bare", "--initial-branch=develop", at("chosen.git")]);
  await work.git("push", "-q", `${node.url}/chosen.git`, "main", "main:develop");
  expect(onDisk("chosen.git", "symbolic-ref", "HEAD")).toBe("refs/heads/develop");
});

test("a ref that another program moves during a push does not fail the other refs", async () => {
  await using other = await tempDir();
  const [before = "", after = "", theirs = ""] = tips;
  const gitDir = join(other.path, "storage", "race.git");
  const inRepository = (...args: string[]) => execFileSync("git", ["-C", gitDir, ...args]);
  let race = () => {};
  await using racing = await startStandaloneNode(other.path, { onRefTransaction: () => race() });
  execFileSync("git", ["clone", "-q", "--mirror", work.dir, gitDir]);
  for (const ref of ["a", "b"]) inRepository("update-ref", `refs/heads/${ref}`, before);
  race = () => {
    race = () => {};
    inRepository("update-ref", "refs/heads/a", theirs);
  };
  await using write = await racing.repositories.write(named("race.git"), neverAborted);
  const commands = ["a", "b"].map((ref) => ({ ref: `refs/heads/${ref}`, oldOid: before, newOid: after }));
  expect(await write.commit({ origin: "client", commands, atomic: false, pack: undefined }, neverAborted)).toEqual([
    {
      ref: "refs/heads/a",
      status: "rejected",
      problem: "elsewhere",
      reason: expect.stringContaining(`expected ${before} but is at ${theirs}`),
    },
    { ref: "refs/heads/b", status: "ok" },
  ]);
});

test("a ref that git refuses does not fail the others of a large push, which take few transactions", async () => {
  await using other = await tempDir();
  let transactions = 0;
  await using large = await startStandaloneNode(other.path, { onRefTransaction: () => transactions++ });
  execFileSync("git", ["clone", "-q", "--mirror", work.dir, join(other.path, "storage", "large.git")]);
  await using write = await large.repositories.write(named("large.git"), neverAborted);
  const names = Array.from({ length: 256 }, (_, i) => (i === 100 ? "x".repeat(300) : `tag-${i}`));
  const commands = names.map((name) => ({ ref: `refs/tags/${name}`, oldOid: "0".repeat(40), newOid: tips[0] as string }));
  const results = await write.commit({ origin: "client", commands, atomic: false, pack: undefined }, neverAborted);
  expect(results.flatMap(({ status }, i) => (status === "ok" ? [] : [[i, status]]))).toEqual([[100, "rejected"]]);
  expect(transactions).toBeLessThan(20);
});

test("a push is refused with the name of a lock that is not the node's, which stays", async () => {
  mirror("locked.git");
  const lock = at("locked.git", "refs/heads/main.lock");
  await writeFile(lock, "");
  await utimes(lock, 1, 1);
  const { code, stderr } = await work.tryGit("push", `${node.url}/locked.git`, `+${tips[0]}:refs/heads/main`, "main:refs/heads/free");
  expect(code).toBe(1);
  expect(stderr).toContain("refs/heads/main.lock exists: another git process changes the ref, or died and left the file; then remove it");
  expect(onDisk("locked.git", "rev-parse", "free")).toBe(tips[2]);
  await rm(lock);
  await work.git("push", "-q", `${node.url}/locked.git`, `+${tips[0]}:refs/heads/main`);
});

test("a push whose objects another program deletes is refused with a reason, and its ref does not move", async () => {
  mirror("pruned.git");
  const tip = await work.commit("pruned.txt", "pruned\n");
  const pack = await packOf(work, tip, await work.git("rev-parse", "HEAD^{tree}"), await work.git("rev-parse", "HEAD:pruned.txt"));
  const update = { ref: "refs/heads/new", oldOid: "0".repeat(40), newOid: tip };
  {
    await using write = await node.repositories.write(named("pruned.git"), neverAborted);
    const body = async function* () {
      yield encodePkt(`${update.oldOid} ${tip} ${update.ref}\0report-status`);
      yield flushPkt;
      yield pack.subarray(0, 20);
      const dir = await write.quarantineDir();
      await until("git has opened its temporary pack", () => readdirSync(dir, { recursive: true }).join().includes("tmp_pack"));
      await rm(dir, { recursive: true });
      yield pack.subarray(20);
    };
    const report = await readAll(write.receivePack(body(), neverAborted));
    expect(report.toString()).toContain("ng refs/heads/new the server lost files that this push needs; push again");
  }
  await using write = await node.repositories.write(named("pruned.git"), neverAborted);
  const quarantineDir = await write.quarantineDir();
  const lost = (suffix: string) => join(quarantineDir, `pack-1.${suffix}`);
  const push = {
    origin: "client" as const,
    commands: [update],
    atomic: false,
    pack: { packFile: lost("pack"), indexFile: lost("idx"), objectCount: 3 },
  };
  expect(await failureOf(write.commit(push, neverAborted))).toMatchObject({ code: "store_unavailable" });
  expect(await refsOf("pruned.git")).not.toContain(`refs/heads/new ${tip}`);
  expect(readdirSync(at("+gitaly", "ref-updates"))).toEqual([]);
  await rm(at("+gitaly"), { recursive: true });
  const deletion = { ref: "refs/heads/main", oldOid: onDisk("pruned.git", "rev-parse", "main"), newOid: "0".repeat(40) };
  expect(
    await failureOf(write.commit({ origin: "client", commands: [deletion], atomic: false, pack: undefined }, neverAborted)),
  ).toMatchObject({
    code: "store_unavailable",
  });
  await mkdir(at("+gitaly", "ref-updates"), { recursive: true });
});
