import { symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createHistoryRepo, type HistoryRepo } from "../../support/git/history-repo.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { addBranches } from "../../support/http/hostile-history.ts";
import { ask } from "../../support/http/http-ask.ts";
import { type PagesNode, startPagesNode } from "../../support/http/pages-node.ts";

let node: PagesNode;
let history: HistoryRepo;
let pages: URL;
beforeAll(async () => {
  [node, history] = await Promise.all([startPagesNode(), createHistoryRepo()]);
  pages = new URL(await node.push(history.work, "group/app.git"));
});
afterAll(async () => {
  await node?.[Symbol.asyncDispose]();
  await history?.[Symbol.asyncDispose]();
});

const get = async (path: string, options: Parameters<typeof ask>[2] = {}) => {
  const { pathname, search } = new URL(path, pages);
  return await ask(Number(pages.port), pathname + search, options);
};
/** The text of a page, without its markup. */
const textOf = async (path: string) => (await get(path)).body.replace(/<[^>]*>/g, " ").replace(/\s+/g, " ");

test("the commits of a branch are those of git log, each with a row of the graph", async () => {
  const { body } = await get("commits/main");
  const shown = Array.from(body.matchAll(/class="subject" href="[^"]*\/commit\/([0-9a-f]+)"/g), ([, oid]) => oid);
  expect(shown).toEqual((await history.work.git("log", "--format=%H", "main")).split("\n"));
  expect(body.match(/<svg class="graph"/g)).toHaveLength(shown.length);
});

test("the commits of a path are those that changed it", async () => {
  const { side, first } = history.commits;
  const { body } = await get("commits/main/dir/b");
  const shown = Array.from(body.matchAll(/class="subject" href="[^"]*\/commit\/([0-9a-f]+)"/g), ([, oid]) => oid);
  expect(shown).toEqual([side, first]);
});

test("a commit shows its message in its own encoding, its parents, and the changes of each file", async () => {
  const { odd, first } = history.commits;
  const text = await textOf(`commit/${odd}`);
  expect(text).toContain("Café Body");
  expect(text).toContain("José");
  expect(text).toContain(first.slice(0, 10));
  expect(text).toContain("1 changed file +1");
  expect(text).toMatch(/dir\/a .* a more/);
  expect(await textOf(`commit/${history.commits.renamed}`)).toContain("file.txt → new name.txt renamed");
  expect(await textOf(`commit/${odd}/dir/b`)).toContain("No net change to this file.");
});

test("a commit says which of its files are symbolic links and submodules", async () => {
  await using work = await TempRepo.create();
  await symlink("target", join(work.dir, "link"));
  await work.git("add", "link");
  await work.git("update-index", "--add", "--cacheinfo", `160000,${"1".repeat(40)},module`);
  await work.git("commit", "--quiet", "-m", "Add both");
  const url = await node.push(work, "types.git");
  const text = await textOf(`${url}commit/${await work.git("rev-parse", "HEAD")}`);
  expect(text).toMatch(/ link new, symbolic link .* module new, submodule /);
});

test("patches of commits can be applied by git", async () => {
  await using clone = await TempRepo.create();
  const { first, odd } = history.commits;
  for (const oid of [first, odd]) {
    const { status, headers, body } = await get(`commit/${oid}.patch`);
    expect([status, headers["content-type"], headers["x-content-type-options"]]).toEqual([200, "text/plain; charset=utf-8", "nosniff"]);
    await writeFile(join(clone.dir, ".git", "mail"), body);
    await clone.git("am", "--quiet", ".git/mail");
    expect(await clone.git("rev-parse", "HEAD^{tree}")).toBe(await history.work.git("rev-parse", `${oid}^{tree}`));
  }
  expect(await get(`commit/${odd}.diff/dir/a`)).toMatchObject({ body: `${await history.work.git("diff", "--full-index", first, odd)}\n` });
  expect((await get(`commit/${odd}.txt`)).body).toContain("encoding ISO-8859-1");
});

test("two branches are compared from where they parted, or directly", async () => {
  const { work } = history;
  const counted = async (range: string) => (await work.git("diff", "--name-only", range)).split("\n").length;
  expect(await textOf("compare/side...main")).toContain(`${await counted("side...main")} changed files`);
  expect(await textOf("compare/side..main")).toContain(`${await counted("side..main")} changed files`);
  expect(await get("compare/?from=side&to=main")).toMatchObject({
    status: 303,
    headers: { location: "/group/app.git/-/compare/side...main" },
  });
  expect((await get("compare/side...main?format=diff")).body).toBe(`${await work.git("diff", "--full-index", "side...main")}\n`);
  expect(await get("compare/side...nothing")).toMatchObject({ status: 404 });
});

test("branches and tags show what they name, and the distance from the default branch", async () => {
  const branches = await textOf("branches");
  expect(branches).toMatch(/main Rename, and fix nothing .* default branch side Fix side .* 3 behind/);
  expect(await textOf("branches?search=SID")).not.toContain("Rename");
  expect(await textOf("tags")).toMatch(/v1 Tag .* tar\.gz zip/);
});

test("changes show each push with the refs that it moved", async () => {
  const text = await textOf("changes");
  expect(text).toMatch(/push .* main created at/);
  expect(text).toMatch(/create/);
});

test("a browser may ask for the headers alone", async () => {
  for (const path of ["commits/main", `commit/${history.commits.merge}`, `commit/${history.commits.merge}.diff`, "branches"]) {
    expect(await get(path, { method: "HEAD" })).toMatchObject({ status: 200, body: "" });
  }
});

test("a plain disk says that it has no changes, and 100,000 branches come in pages", async () => {
  await using disk = await startPagesNode("plain disk");
  await using work = await TempRepo.create();
  const oid = await work.commit("a", "1\n", "Only one");
  pages = new URL(await disk.push(work, "many.git"));
  expect(await textOf("changes")).toContain("Push history is not recorded in standalone mode");
  await addBranches(join(disk.storageDir, "many.git"), oid, 100_000);
  const first = await textOf("branches");
  expect(first).toContain("There are 100000, sorted by name.");
  expect(first).toContain("many/000049");
  expect(first).not.toContain("many/000050");
  expect(await textOf("branches?start=99950")).toContain("many/099999");
  expect(await textOf("branches?search=31415")).toContain("many/031415");
  expect(await textOf("commits/main")).toMatch(/Only one .* and 99998 more/);
});
