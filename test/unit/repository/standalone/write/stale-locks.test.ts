import { existsSync, linkSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { systemClock } from "../../../../../src/base/index.ts";
import { type Logger, silentLogger } from "../../../../../src/observability/index.ts";
import { RefJournal, readJournals } from "../../../../../src/repository/standalone/write/ref-journal.ts";
import { identifyLocks, locksOf, removeStaleLocks } from "../../../../../src/repository/standalone/write/stale-locks.ts";

const zero = "0".repeat(40);
const one = "1".repeat(40);
const updates = [
  { ref: "refs/heads/a", oldOid: zero, newOid: one },
  { ref: "refs/heads/b", oldOid: one, newOid: zero },
];

let root: string;
let gitDir: string;
let warned: unknown[];
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "left-locks-"));
  gitDir = join(root, "r.git");
  mkdirSync(join(gitDir, "refs/heads"), { recursive: true });
  mkdirSync(join(root, "journal"));
  warned = [];
});
afterEach(() => rmSync(root, { recursive: true }));

const begin = () => RefJournal.begin(join(root, "journal"), { mark: "m", relativePath: "r.git", locks: locksOf(updates, "files") });
const write = (name: string, text = "") => writeFileSync(join(gitDir, name), text);
const names = ["refs/heads/a.lock", "refs/heads/b.lock", "HEAD.lock", "packed-refs.lock", "packed-refs.new"];
const left = () => names.filter((name) => existsSync(join(gitDir, name)));
/** Cleans up as the next process would; `meanwhile` runs while that waits for living owners. */
const clean = async (meanwhile = () => {}) => {
  const logger: Logger = { ...silentLogger, warn: (_message, fields) => void warned.push(fields?.["file"]) };
  const clock = { ...systemClock, sleep: async () => meanwhile() };
  for (const entry of await readJournals(join(root, "journal"))) await removeStaleLocks(gitDir, entry, { clock, logger });
  return left();
};

test("locks that were noted go, with the file that their holder was writing", async () => {
  const journal = await begin();
  for (const name of names) write(name);
  await journal.recordLocks(await identifyLocks(gitDir, journal.entry.locks));
  expect(await clean()).toEqual([]);
});

test("a lock that another process took after a noted one was released stays and is reported", async () => {
  const journal = await begin();
  write("refs/heads/a.lock", `${one}\n`);
  write("refs/heads/b.lock");
  await journal.recordLocks(await identifyLocks(gitDir, journal.entry.locks));
  // The new file must not get the inode of the old one.
  linkSync(join(gitDir, "refs/heads/a.lock"), join(gitDir, "kept"));
  rmSync(join(gitDir, "refs/heads/a.lock"));
  write("refs/heads/a.lock", `${one}\n`);
  expect(await clean()).toEqual(["refs/heads/a.lock"]);
  expect(warned).toEqual([join(gitDir, "refs/heads/a.lock")]);
});

test("without a note, only locks that the dead child can have made go", async () => {
  write("HEAD.lock");
  await new Promise((resolve) => setTimeout(resolve, 20));
  await begin();
  write("refs/heads/a.lock", `${one}\n`);
  write("refs/heads/b.lock", `${one}\n`);
  write("packed-refs.lock");
  expect(await clean()).toEqual(["refs/heads/b.lock", "HEAD.lock"]);
  expect(warned).toHaveLength(2);
});

test("without a note, a lock that is released or taken anew while the node waits stays with its owner", async () => {
  await begin();
  write("refs/heads/a.lock", `${one}\n`);
  const takeAnew = () => {
    linkSync(join(gitDir, "refs/heads/a.lock"), join(gitDir, "kept"));
    rmSync(join(gitDir, "refs/heads/a.lock"));
    write("refs/heads/a.lock", `${one}\n`);
  };
  expect(await clean(takeAnew)).toEqual(["refs/heads/a.lock"]);
});

test("a journal entry that was cut while it was written is dropped: its child had no locks", async () => {
  writeFileSync(join(root, "journal", "cut.json"), '{"mark":"c');
  write("HEAD.lock");
  expect(await clean()).toEqual(["HEAD.lock"]);
  expect(existsSync(join(root, "journal", "cut.json"))).toBe(false);
});
