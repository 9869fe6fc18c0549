import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { RefJournalEntry } from "../../../src/repository/standalone/write/ref-journal.ts";
import { identifyLocks, locksOf } from "../../../src/repository/standalone/write/stale-locks.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { startStandaloneNode } from "../../support/repository/standalone-node.ts";

test("a node that starts ends the git process of a dead one, removes its locks and completes its atomic push", async () => {
  await using dir = await tempDir();
  await using work = await TempRepo.create();
  const [before, after] = [await work.commit("a.txt", "one\n"), await work.commit("a.txt", "two\n")];
  const gitDir = join(dir.path, "storage", "r.git");
  execFileSync("git", ["clone", "-q", "--mirror", work.dir, gitDir]);
  const git = (...args: string[]) => execFileSync("git", ["-C", gitDir, ...args], { encoding: "utf8" }).trimEnd();
  git("update-ref", "refs/heads/a", after);
  git("update-ref", "refs/heads/b", before);

  const mark = "f".repeat(32);
  const journalDir = join(dir.path, "storage", "+gitaly", "ref-updates");
  mkdirSync(journalDir, { recursive: true });
  const updates = ["a", "b"].map((name) => ({ ref: `refs/heads/${name}`, oldOid: before, newOid: after }));
  const keepFile = join(gitDir, "objects/pack/pack-1.keep");
  writeFileSync(keepFile, mark);
  const ended = spawn("true");
  await once(ended, "exit");
  const entry: RefJournalEntry = {
    mark,
    relativePath: "r.git",
    locks: locksOf(updates, "files"),
    atomic: updates,
    keepFile,
    node: { pid: ended.pid ?? 0, startTime: "1" },
  };
  writeFileSync(join(gitDir, "refs/heads/b.lock"), `${after}\n`);
  writeFileSync(join(gitDir, "HEAD.lock"), "");
  const held = await identifyLocks(gitDir, entry.locks);
  writeFileSync(join(journalDir, `${mark}.json`), `${JSON.stringify(entry)}\n${JSON.stringify([...held])}\n`);
  const child = spawn("sleep", ["60"], { env: { PATH: process.env["PATH"], GIT_CONFIG_VALUE_0: mark } });
  const childEnd = once(child, "exit");

  await using node = await startStandaloneNode(dir.path);
  expect(await childEnd).toEqual([null, "SIGKILL"]);
  expect(git("rev-parse", "a", "b")).toBe(`${after}\n${after}`);
  expect([existsSync(keepFile), existsSync(join(gitDir, "HEAD.lock")), readdirSync(journalDir)]).toEqual([false, false, []]);
  await work.git("push", "-q", `${node.url}/r.git`, `+${before}:refs/heads/b`);
});

test("a node that starts forgets the atomic push to a repository that was removed since", async () => {
  await using dir = await tempDir();
  const journalDir = join(dir.path, "storage", "+gitaly", "ref-updates");
  mkdirSync(journalDir, { recursive: true });
  const updates = [{ ref: "refs/heads/a", oldOid: "1".repeat(40), newOid: "2".repeat(40) }];
  const ended = spawn("true");
  await once(ended, "exit");
  const node = { pid: ended.pid ?? 0, startTime: "1" };
  const entry: RefJournalEntry = {
    mark: "e".repeat(32),
    relativePath: "gone.git",
    locks: locksOf(updates, "files"),
    atomic: updates,
    node,
  };
  writeFileSync(join(journalDir, `${entry.mark}.json`), `${JSON.stringify(entry)}\n[]\n`);
  await using _node = await startStandaloneNode(dir.path);
  expect(readdirSync(journalDir)).toEqual([]);
});
