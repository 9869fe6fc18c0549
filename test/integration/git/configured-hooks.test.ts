import { appendFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { afterAll, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { refViewOf } from "../../support/git/git-fixture.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";

const dir = await tempDir();
const [binPath, log] = [join(dir.path, "git"), join(dir.path, "log")];
// Git runs these hooks from 2.54 on. So that older versions fail too, the script logs each one that still has an event.
const script = `#!/bin/sh
case $1 in update-ref | symbolic-ref | gc | read-tree) git config --get 'hook.a b.c=é.event' | grep . >>${log} ;; esac
exec git "$@"
`;
await writeFile(binPath, script, { mode: 0o755 });
const git = await startGit({ binPath });
afterAll(async () => {
  for (const part of [git, dir]) await part[Symbol.asyncDispose]();
});

const command = `"echo ran >>${log}; false"`;
// The second section makes git ignore `hook.reference-transaction.enabled`.
const hooks = `[HOOK "a b.c=é"]
event = reference-transaction
event = post-index-change
event = pre-auto-gc
command = ${command}
[hook "reference-transaction"]
command = ${command}
`;

async function repositoryWith(files: Record<string, string | Buffer>) {
  const work = await TempRepo.create();
  const oid = await work.commit("a", "one");
  const gitDir = join(work.dir, ".git");
  for (const [name, text] of Object.entries(files)) await appendFile(join(gitDir, name), text);
  await writeFile(log, "");
  return Object.assign(work, { oid, directories: { gitDir, objectDir: join(gitDir, "objects") } });
}

test.each<[string, Record<string, string>]>([
  ["its config", { config: `${hooks}[core]\nbare = false\nfsmonitor = ${command}\n` }],
  ["an included file", { config: "[include]\npath = more\n", more: hooks }],
  ["a file that is included for a branch", { config: '[includeIf "onbranch:**"]\npath = more\n', more: hooks }],
  ["config.worktree", { config: "[extensions]\nworktreeConfig = true\n", "config.worktree": hooks }],
])("no hook runs that a repository defines in %s", async (_where, files) => {
  await using work = await repositoryWith(files);
  const { oid, directories } = work;
  await using transaction = await git.startRefTransaction(directories, "test", neverAborted);
  await transaction.prepare([{ ref: "refs/heads/new", oldOid: "0".repeat(40), newOid: oid }]);
  await transaction.commit();
  await git.writeSymbolicRef(directories, { ref: "HEAD", target: "refs/heads/new" }, neverAborted);
  await git.gc(directories, { all: true }, neverAborted);
  const view = {
    objectFormat: "sha1",
    head: "HEAD",
    refs: refViewOf([]),
    symbolicRefs: new Map(),
    snapshot: async () => directories,
  } as const;
  await buffer(git.output(view, { command: "read-tree", flags: [], revisions: [oid] }, neverAborted));
  expect(await readFile(log, "utf8")).toBe("");
  expect(await work.git("log", "--format=%H %D")).toBe(`${oid} HEAD -> new, main`);
});

test("a command fails if a hook cannot be switched off", async () => {
  await using unnamed = await repositoryWith({ config: Buffer.from(hooks, "latin1") });
  expect(await failureOf(git.startRefTransaction(unnamed.directories, "test", neverAborted))).toMatchObject({
    code: "failed_precondition",
  });
  await using recent = await repositoryWith({ config: `[gc]\nrecentObjectsHook = ${command}\n` });
  expect(await failureOf(git.gc(recent.directories, { all: true, prunes: true }, neverAborted))).toMatchObject({
    code: "failed_precondition",
  });
  await git.gc(recent.directories, { all: true }, neverAborted);
  expect(await readFile(log, "utf8")).toBe("");
});
