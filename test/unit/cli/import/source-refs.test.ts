import { mkdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../../src/base/index.ts";
import { readSourceRefs } from "../../../../src/cli/repo/import/source-refs.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";

const git = { clock: systemClock, env: process.env };
const read = (gitDir: string) => readSourceRefs(gitDir, git, neverAborted);

function put(repo: TempRepo, name: string, text: string): void {
  const file = Buffer.concat([Buffer.from(`${repo.dir}/.git/`), Buffer.from(name, "latin1")]);
  mkdirSync(dirname(join(repo.dir, ".git", name)), { recursive: true });
  writeFileSync(file, text);
}

test("loose and packed refs, symbolic ones and names that are not UTF-8 are read as git reads them", async () => {
  await using repo = await TempRepo.create();
  const first = await repo.commit("a", "1");
  await repo.git("branch", "old");
  await repo.git("tag", "-a", "-m", "t", "v1");
  await repo.git("update-ref", "refs/heads/caf\u00e9", first);
  put(repo, "refs/heads/latin\xe9", `${first}\n`);
  await repo.git("pack-refs", "--all");
  const second = await repo.commit("a", "2");
  await repo.git("symbolic-ref", "refs/remotes/origin/HEAD", "refs/heads/main");
  await repo.git("symbolic-ref", "refs/remotes/gone/HEAD", "refs/heads/nothing");
  await repo.git("symbolic-ref", "refs/remotes/second/HEAD", "refs/remotes/origin/HEAD");
  // A branch that leads to a tag, and one that leads to a ref which cannot be copied, are copied with their values.
  await repo.git("symbolic-ref", "refs/heads/tagged", "refs/tags/v1");
  await repo.git("update-ref", "refs/stash", first);
  await repo.git("symbolic-ref", "refs/heads/stashed", "refs/stash");
  const { refs, symbolicRefs, head, objectFormat, leftOut } = await read(join(repo.dir, ".git"));
  const wanted = (await repo.git("for-each-ref", "--format=%(objectname) %(refname)")).split("\n");
  const found = [...refs, ...Array.from(symbolicRefs, ([name, target]) => [name, refs.get(target)])];
  expect([...found.map(([name, oid]) => `${oid} ${name}`), `${first} refs/stash`].sort()).toEqual(wanted.sort());
  expect([...symbolicRefs].sort()).toEqual(["origin", "second"].map((remote) => [`refs/remotes/${remote}/HEAD`, "refs/heads/main"]));
  expect(refs.get("refs/heads/main")).toBe(second);
  expect({ head, objectFormat, leftOut }).toMatchObject({
    head: "refs/heads/main",
    objectFormat: "sha1",
    leftOut: [{ ref: "refs/stash" }],
  });
});

test("refs that a push cannot create, damaged ones and a commit that only HEAD names are left out with a reason", async () => {
  await using repo = await TempRepo.create();
  const first = await repo.commit("a", "1");
  await repo.git("update-ref", "refs/stash", first);
  put(repo, "refs/heads/empty", "");
  put(repo, "refs/heads/main.lock", "");
  await repo.git("checkout", "-q", "--detach");
  const second = await repo.commit("a", "2");
  const { refs, head, leftOut } = await read(join(repo.dir, ".git"));
  expect([...refs]).toEqual([["refs/heads/main", first]]);
  expect(head).toBeUndefined();
  expect(leftOut.map(({ ref }) => ref).sort()).toEqual(["HEAD", "refs/heads/empty", "refs/stash"]);
  expect(leftOut.find(({ ref }) => ref === "HEAD")?.reason).toContain(second);
});

test("an unborn HEAD, one that is a symbolic link, and SHA-256 are understood", async () => {
  await using repo = await TempRepo.create({ objectFormat: "sha256" });
  await repo.git("symbolic-ref", "HEAD", "refs/heads/trunk");
  expect(await read(join(repo.dir, ".git"))).toEqual({
    ...{ objectFormat: "sha256", head: "refs/heads/trunk" },
    ...{ refs: new Map(), symbolicRefs: new Map(), leftOut: [] },
  });
  rmSync(join(repo.dir, ".git", "HEAD"));
  symlinkSync("refs/heads/ancient", join(repo.dir, ".git", "HEAD"));
  expect(await read(join(repo.dir, ".git"))).toMatchObject({ head: "refs/heads/ancient" });
});

test("a shallow repository is refused, because its history is not all there", async () => {
  await using origin = await TempRepo.create();
  await origin.commit("a", "1");
  await origin.commit("a", "2");
  await using repo = await TempRepo.create({ init: false });
  await repo.git("clone", "-q", "--depth=1", `file://${origin.dir}`, ".");
  await expect(read(join(repo.dir, ".git"))).rejects.toMatchObject({ code: "failed_precondition" });
});
