import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../src/base/index.ts";
import type { Git } from "../../../src/git/index.ts";
import { CatfilePool } from "../../../src/git/objects/catfile-pool.ts";
import { DirectSpawner } from "../../../src/git/processes/direct-spawner.ts";
import { GitProgram } from "../../../src/git/processes/git-program.ts";
import { defaultProcessGateOptions, ProcessGate } from "../../../src/git/processes/process-gate.ts";
import type { Spawner } from "../../../src/git/processes/spawner.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { until } from "../../support/base/until.ts";
import { GitFixture } from "../../support/git/git-fixture.ts";
import { processesMentioning } from "../../support/git/git-fixture-processes.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";

let git: Git;
beforeAll(async () => {
  git = await startGit();
});
afterAll(() => git[Symbol.asyncDispose]());

async function filled(
  objectFormat: "sha1" | "sha256" = "sha1",
): Promise<{ fixture: GitFixture; source: TempRepo; oids: string[] } & AsyncDisposable> {
  const fixture = await GitFixture.create({ objectFormat });
  const source = await TempRepo.create({ objectFormat });
  const oids: string[] = [];
  for (let i = 0; i < 4; i++) oids.push(await source.commit("a.txt", `${i}\n`));
  await source.git("tag", "-m", "release", "v1", "HEAD~1");
  await source.git("branch", "side", "HEAD~2");
  await fixture.takeFrom(source);
  const close = async () => {
    await source[Symbol.asyncDispose]();
    await fixture[Symbol.asyncDispose]();
  };
  return { fixture, source, oids, [Symbol.asyncDispose]: close };
}

test.each(["sha1", "sha256"] as const)("revisions of a %s repository name the same objects as in git", async (objectFormat) => {
  await using f = await filled(objectFormat);
  const view = f.fixture.view();
  const tip = f.oids[3] as string;
  const revisions = [
    "HEAD",
    "@",
    "main",
    "heads/main",
    "refs/heads/main",
    "v1",
    "v1^{}",
    "v1^{commit}",
    "tags/v1",
    "side",
    "side^",
    "main~3",
  ];
  revisions.push("HEAD^{tree}", "main^0", "main^1~1", "v1~1", tip, tip.toUpperCase(), tip.slice(0, 10), `${tip}^{commit}`, `${tip}~2`);
  for (const revision of revisions) {
    const object = await git.readObject(view, revision, {}, neverAborted);
    expect([revision, object?.oid]).toEqual([revision, await f.source.git("rev-parse", revision)]);
    expect(object?.type).toBe(await f.source.git("cat-file", "-t", revision));
    expect(object?.content).toHaveLength(object?.sizeBytes ?? -1);
  }
  const commit = await git.readObject(view, "v1", { as: "commit" }, neverAborted);
  expect(commit).toMatchObject({ oid: f.oids[2], type: "commit" });
  expect(Buffer.from(commit?.content ?? []).toString()).toBe(`${await f.source.git("cat-file", "commit", "v1")}\n`);
});

test("the result is undefined if nothing has the name, or if a commit is wanted and the object is none", async () => {
  await using f = await filled();
  const view = f.fixture.view();
  for (const revision of ["absent", "main~9", "main^2", "0000000", "1".repeat(40), "main^{tag}", "refs/heads", "v1..main", "main@{1}"]) {
    expect([revision, await git.readObject(view, revision, {}, neverAborted)]).toEqual([revision, undefined]);
  }
  const tree = await f.source.git("rev-parse", "HEAD^{tree}");
  expect(await git.readObject(view, tree, { as: "commit" }, neverAborted)).toBeUndefined();
  const empty = await GitFixture.create();
  expect(await git.readObject(empty.view(), "HEAD", { as: "commit" }, neverAborted)).toBeUndefined();
  await empty[Symbol.asyncDispose]();
});

test("many commits are read at once, without very large ones and what is no commit", async () => {
  await using f = await filled();
  const [first = "", second = ""] = f.oids;
  const large = await f.source.commit("a.txt", "large\n", "x".repeat(100_000));
  const last = await f.source.commit("a.txt", "last\n", "y".repeat(60_000));
  await f.fixture.takeFrom(f.source);
  const tree = await f.source.git("rev-parse", "HEAD^{tree}");
  const revisions = [first, "v1", large, "absent", last, tree, "1".repeat(40), ...Array<string>(500).fill(second)];
  const commits = await git.readMany(f.fixture.view(), revisions, "commit", neverAborted);
  const expected = [first, f.oids[2], undefined, undefined, last, undefined, undefined, ...Array<string>(500).fill(second)];
  expect(commits.map((commit) => commit?.oid)).toEqual(expected);
  expect(Buffer.from(commits[4]?.content ?? []).toString()).toBe(`${await f.source.git("cat-file", "commit", last)}\n`);
  // The next answer follows what was left out.
  expect((await git.readObject(f.fixture.view(), large, {}, neverAborted))?.sizeBytes).toBeGreaterThan(100_000);
  await expect(git.readMany(f.fixture.view(), [first, "--all"], "commit", neverAborted)).rejects.toMatchObject({
    code: "invalid_argument",
  });
});

test("git never takes a revision for an option or for a second line", async () => {
  await using f = await filled();
  for (const revision of ["--output=/tmp/gitaly-pwn", "-x", "", "a b", "a\nb", "a\0b", "HEAD:a.txt", "a\\b"]) {
    await expect(git.readObject(f.fixture.view(), revision, {}, neverAborted)).rejects.toMatchObject({ code: "invalid_argument" });
  }
  expect(existsSync("/tmp/gitaly-pwn")).toBe(false);
});

test("one process serves many reads, also of objects that were pushed later", async () => {
  await using f = await filled();
  const view = f.fixture.view();
  const reads = Array.from({ length: 200 }, (_, i) => git.readObject(view, `main~${i % 4}`, { as: "commit" }, neverAborted));
  const objects = await Promise.all(reads);
  expect(objects.map((object) => object?.oid)).toEqual(Array.from({ length: 200 }, (_, i) => f.oids[3 - (i % 4)]));
  const pool = processesMentioning(f.fixture.dir);
  expect(pool).toHaveLength(1);
  const next = await f.source.commit("a.txt", "later\n");
  await f.source.git("config", "gc.auto", "0");
  await f.fixture.takeFrom(f.source);
  expect((await git.readObject(f.fixture.view(), "main", { as: "commit" }, neverAborted))?.oid).toBe(next);
  expect(processesMentioning(f.fixture.dir)).toEqual(pool);
});

test("a process that died is replaced without the caller noticing", async () => {
  await using f = await filled();
  const read = (revision: string) => git.readObject(f.fixture.view(), revision, { as: "commit" }, neverAborted);
  await read("main");
  const [line = ""] = processesMentioning(f.fixture.dir);
  process.kill(Number.parseInt(line, 10), "SIGKILL");
  const objects = await Promise.all([read("main~1"), read("main~2"), read("main~3")]);
  expect(objects.map((object) => object?.oid)).toEqual([f.oids[2], f.oids[1], f.oids[0]]);
});

test("a small object that was just read or described is not asked of git again, but each repository has its own", async () => {
  await using f = await filled();
  await using other = await GitFixture.create({ objectFormat: "sha1" });
  const [tip = ""] = f.oids.slice(-1);
  const first = await git.readObject(f.fixture.view(), "main", { as: "commit" }, neverAborted);
  const tree = await git.describeObject(f.fixture.view(), "main", { as: "tree" }, neverAborted);
  const [line = ""] = processesMentioning(f.fixture.dir);
  process.kill(Number.parseInt(line, 10), "SIGSTOP");
  try {
    expect(await git.readObject(f.fixture.view(), tip, { as: "commit" }, neverAborted)).toEqual(first);
    expect(await git.describeObject(f.fixture.view(), "main", { as: "tree" }, neverAborted)).toEqual(tree);
  } finally {
    process.kill(Number.parseInt(line, 10), "SIGCONT");
  }
  expect(await git.readObject(other.view(), tip, { as: "commit" }, neverAborted)).toBeUndefined();
});

test("an object that was described by its id is missing once it is pruned", async () => {
  await using fixture = await GitFixture.create();
  await using work = await TempRepo.create();
  await writeFile(join(work.dir, "loose"), "no ref reaches this");
  const oid = await work.git("hash-object", "-w", "loose");
  const view = { ...fixture.view(), objects: async () => ({ objectDir: join(work.dir, ".git/objects") }) };
  expect(await git.describeObject(view, oid, {}, neverAborted)).toMatchObject({ type: "blob" });
  await work.git("prune");
  expect(await git.describeObject(view, oid, {}, neverAborted)).toBeUndefined();
});

test("a missing path that git repeats over many chunks does not disturb other readers", async () => {
  await using f = await filled();
  const describe = (path: string) => git.describeObject(f.fixture.view(), "main", { as: "tree", path }, neverAborted);
  expect(await Promise.all([describe("x".repeat(300_000)), describe("none")])).toEqual([undefined, undefined]);
});

test("a reader that leaves does not disturb the others", async () => {
  await using f = await filled();
  const view = f.fixture.view();
  const left = new AbortController();
  const leaving = git.readObject(view, "main", { as: "commit" }, left.signal);
  const staying = git.readObject(view, "side", { as: "commit" }, neverAborted);
  left.abort(new Error("left"));
  await expect(leaving).rejects.toThrow("left");
  expect((await staying)?.oid).toBe(f.oids[1]);
});

test("idle processes end by themselves, and the one that was idle for longest makes room for another", async () => {
  const small = await startGit({ maxCatfileProcesses: 1, catfileIdleMs: 200 });
  await using a = await filled();
  await using b = await filled();
  await small.readObject(a.fixture.view(), "main", { as: "commit" }, neverAborted);
  await small.readObject(b.fixture.view(), "main", { as: "commit" }, neverAborted);
  await until("the first repository's git has ended", () => processesMentioning(a.fixture.dir).length === 0);
  await until("the second repository's git has ended", () => processesMentioning(b.fixture.dir).length === 0);
  await small[Symbol.asyncDispose]();
  await expect(small.readObject(a.fixture.view(), "main", { as: "commit" }, neverAborted)).rejects.toMatchObject({ code: "git_failed" });
});

test("objects that are larger than the limit are not read", async () => {
  const small = await startGit({ maxObjectBytes: 100 });
  await using f = await filled();
  await expect(small.readObject(f.fixture.view(), "main", { as: "commit" }, neverAborted)).rejects.toMatchObject({
    code: "limit_exceeded",
  });
  await small[Symbol.asyncDispose]();
});

test("git is not asked for the content of a file at a path if it is too large", async () => {
  await using dir = await tempDir();
  const [binPath, asked] = [join(dir.path, "git"), join(dir.path, "asked")];
  const noting = `while read -r line; do echo "$line" >>'${asked}'; echo "$line"; done | git "$@"`;
  await writeFile(binPath, `#!/bin/sh\ncase "$*" in *cat-file*) ${noting} ;; *) exec git "$@" ;; esac\n`, { mode: 0o755 });
  await using small = await startGit({ binPath, maxObjectBytes: 1 });
  await using f = await filled();
  const reading = small.readObject(f.fixture.view(), "main", { as: "tree", path: "a.txt" }, neverAborted);
  await expect(reading).rejects.toMatchObject({ code: "limit_exceeded" });
  expect(await readFile(asked, "utf8")).not.toContain("contents");
});

test("the private directory is emptied at start and removed at the end", async () => {
  await using dir = await tempDir();
  const own = join(dir.path, "own");
  await mkdir(join(own, "gitaly-spawner-old"), { recursive: true });
  const other = await startGit({ tempDir: own });
  expect(await readdir(own)).not.toContain("gitaly-spawner-old");
  await using f = await filled();
  expect((await other.readObject(f.fixture.view(), "main", { as: "commit" }, neverAborted))?.oid).toBe(f.oids[3]);
  await other[Symbol.asyncDispose]();
  expect(existsSync(own)).toBe(false);
});

test("objects are read although the directory for small private files was removed", async () => {
  await using dir = await tempDir();
  const own = join(dir.path, "own");
  await using other = await startGit({ tempDir: own });
  await using f = await filled();
  const read = async (revision: string) => (await other.readObject(f.fixture.view(), revision, { as: "commit" }, neverAborted))?.oid;
  expect(await read("main")).toBe(f.oids[3]);
  await rm(own, { recursive: true });
  expect(await read("main")).toBe(f.oids[3]);
  await using second = await filled();
  expect((await other.readObject(second.fixture.view(), "main", { as: "commit" }, neverAborted))?.oid).toBe(second.oids[3]);
});

/** A pool whose processes start when `ready` resolves. `most` is the largest number of processes that ran at once. */
async function watchedPool(maxProcesses: number, ready: (() => Promise<void>) | undefined = undefined) {
  const dir = await tempDir();
  const direct = new DirectSpawner();
  const seen = { running: 0, most: 0, started: 0 };
  const spawn: Spawner["spawn"] = async (...args) => {
    await ready?.();
    const child = await direct.spawn(...args);
    seen.started++;
    seen.most = Math.max(seen.most, ++seen.running);
    void child.exited.then(() => seen.running--);
    return child;
  };
  const parts = { clock: systemClock, metrics: noMetrics };
  const spawner = { spawn, [Symbol.asyncDispose]: async () => {} };
  const gate = new ProcessGate(defaultProcessGateOptions, { ...parts, spawner, program: new GitProgram("git") });
  const pool = new CatfilePool({ maxProcesses, idleMs: 300, dir: dir.path }, { ...parts, gate });
  const close = async () => {
    await pool[Symbol.asyncDispose]();
    await direct[Symbol.asyncDispose]();
    await dir[Symbol.asyncDispose]();
  };
  return { pool, seen, [Symbol.asyncDispose]: close };
}

test("a process whose caller left while it started ends after its idle time", async () => {
  await using f = await filled();
  let asked = () => {};
  const isAsked = new Promise<void>((resolve) => {
    asked = resolve;
  });
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await using watched = await watchedPool(4, () => {
    asked();
    return released;
  });
  const left = new AbortController();
  const leaving = watched.pool.with(f.fixture.view(), left.signal, (catfile) => catfile.info("1234", left.signal));
  await isAsked;
  left.abort(new Error("left"));
  await expect(leaving).rejects.toThrow("left");
  release();
  await until("one process has started and ended", () => watched.seen.started === 1 && watched.seen.running === 0);
});

test("the number of processes stays within its limit however many repositories are read at once, and every read succeeds", async () => {
  await using a = await filled();
  await using b = await filled();
  await using c = await filled();
  await using watched = await watchedPool(2);
  const reads = Array.from({ length: 30 }, async (_, i) => {
    const { fixture, oids } = [a, b, c][i % 3] as typeof a;
    const tip = oids[3] as string;
    const info = await watched.pool.with(fixture.view(), neverAborted, async (catfile) => {
      await new Promise(setImmediate);
      return await catfile.info(tip, neverAborted);
    });
    expect(info?.oid).toBe(tip);
  });
  await Promise.all(reads);
  expect(watched.seen.most).toBe(2);
});

test("a missing git program is an error at start", async () => {
  await expect(startGit({ binPath: "/nonexistent/git" })).rejects.toMatchObject({
    code: "bad_config",
    fields: { binPath: "/nonexistent/git" },
  });
});

test("objects below a tree are found by their path, whatever bytes it has; a submodule has no object here", async () => {
  await using f = await filled();
  const { source } = f;
  const blob = await source.git("hash-object", "-w", "a.txt");
  const names = ["plain", "new\nline", "with: colon", "..x", "\xe9"];
  const lines = [...names.map((name) => `100644 blob ${blob}\t${name}`), `160000 commit ${"1".repeat(40)}\tsub`];
  await writeFile(join(source.dir, "lines"), `${lines.join("\0")}\0`, "latin1");
  const tree = await source.git("-c", "alias.make=!git mktree -z <lines", "make");
  await writeFile(join(source.dir, "lines"), `040000 tree ${tree}\tdir\0`);
  const root = await source.git("-c", "alias.make=!git mktree -z <lines", "make");
  await source.git("branch", "paths", await source.git("commit-tree", "-m", "paths", root));
  await f.fixture.takeFrom(source);
  const at = async (path: string) => (await git.describeObject(f.fixture.view(), "paths", { path }, neverAborted))?.oid;
  for (const name of names) expect([name, await at(`dir/${name}`)]).toEqual([name, blob]);
  expect(await at("dir")).toBe(tree);
  for (const path of ["dir/sub", "dir/none", "none", "dir/plain/x", "./dir", "dir/../dir"])
    expect([path, await at(path)]).toEqual([path, undefined]);
});

test("a command's output ends with its reader, and a failure says what git said", async () => {
  await using f = await filled();
  const view = f.fixture.view();
  const blob = await f.source.git("rev-parse", "HEAD:a.txt");
  const read = async (oid: string) => {
    let text = "";
    for await (const chunk of git.output(view, { command: "cat-file", flags: ["blob"], revisions: [oid] }, neverAborted)) text += chunk;
    return text;
  };
  expect(await read(blob)).toBe("3\n");
  await expect(read("1".repeat(40))).rejects.toMatchObject({ code: "git_failed", fields: { exitCode: 128 } });
  for await (const _ of git.output(view, { command: "cat-file", flags: ["blob"], revisions: [blob] }, neverAborted)) break;
  expect(git.running).toBe(0);
});
