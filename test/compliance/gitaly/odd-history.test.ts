import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { forUsersOfEachNode, type UserScene } from "../../support/cli/user-scene.ts";
import { runGit } from "../../support/git/stock-git.ts";

/** Authors that a push accepts. */
const pushable = [
  "A <a@example.com> 1313584730 +051800",
  "A <a@example.com> 1313584730 +9999",
  "A <a@example.com> 1313584730 0100",
  "A <a@example.com>1313584730 +0000",
  "A <a@example.com> 99999999999 +0000",
  "A <a@example.com> 253402300800 +0000",
  "A <a@example.com> 8640000000001 +0000",
  "A <a@example.com> 9223372036854775807 +0000",
  " <> 0 +0000",
];
/** Authors that only the import RPCs accept. */
const importable = ["<a@example.com> 1 +0000", "A 1 +0000", "A <a@example.com> -5 +0000", "A <a@example.com> 99999999999999999999 +0000"];

async function hashObject(work: string, type: string, content: Uint8Array): Promise<string> {
  const { stdout } = await runGit(["-C", work, "hash-object", "-w", "--literally", "-t", type, "--stdin"], { input: content });
  return stdout.trim();
}

/** A work tree whose `main` has a commit by each author, with a zero-padded mode in its tree. Returns the commits, newest first. */
async function oddHistory(scene: UserScene, authors: readonly string[]): Promise<{ work: string; commits: string[] }> {
  const work = await scene.init("work", { "dir/file": "content\n" });
  const [first = "", dir = ""] = (await scene.user.git(work, "rev-parse", "main", "main:dir")).split("\n");
  const tree = await hashObject(work, "tree", Buffer.concat([Buffer.from("040000 odd\0"), Buffer.from(dir, "hex")]));
  const commits = [first];
  for (const author of authors) {
    const text = `tree ${tree}\nparent ${commits[0]}\nauthor ${author}\ncommitter ${author}\n\nOdd\n`;
    commits.unshift(await hashObject(work, "commit", Buffer.from(text)));
  }
  scene.write(work, { ".git/refs/heads/main": `${commits[0]}\n` });
  return { work, commits };
}

forUsersOfEachNode((open, kind) => {
  test("odd history that the node has accepted passes fsck, and the CLI, the JSON API and the pages show it", async () => {
    await using scene = await open();
    const { node } = scene;
    const { work, commits } = await oddHistory(scene, [...pushable, ...importable]);
    const repository = scene.newName();
    const { relativePath } = repository;
    await scene.user.git(work, "bundle", "create", "-q", scene.path("bundle"), "main", "HEAD");
    await node.call("gitaly.RepositoryService/CreateRepositoryFromBundle", [{ repository, data: readFileSync(scene.path("bundle")) }]);
    for (const step of ["imported", "repacked"]) {
      if (step === "repacked") await node.call("gitaly.RepositoryService/OptimizeRepository", { repository, strategy: "STRATEGY_EAGER" });
      const log = await scene.repo("log", relativePath, "main", "--json");
      expect(JSON.parse(log.stdout).map(({ id }: { id: string }) => id)).toEqual(commits);
    }
    if (kind === "cluster") {
      expect(await scene.repo("fsck", relativePath)).toMatchObject({ code: 0, stdout: expect.stringContaining("is sound") });
      expect(await scene.repo("history", relativePath)).toMatchObject({ code: 0 });
    }
    // Like Gitaly's, the RPC passes only the harmless faults.
    expect(String((await node.call("gitaly.RepositoryService/Fsck", { repository })).error)).toContain("missingEmail");
    expect(await scene.repo("cat", relativePath, "main:odd/file")).toMatchObject({ code: 0, stdout: "content\n" });
    const inBoth = ["commits/main", "tree/main/odd", "branches", ...commits.map((id) => `commit/${id}`)];
    for (const path of [...inBoth, ...inBoth.map((path) => `api/${path}`), "blame/main/odd/file"]) {
      const response = await fetch(`${node.urlOf(repository)}/-/${path}`);
      expect.soft([response.status, /NaN|Invalid Date/.test(await response.text())], path).toEqual([200, false]);
    }
  });

  test("repo log decodes names and subjects by the encoding header, or else by detection, and repo history decodes ref names", async () => {
    await using scene = await open();
    const work = await scene.init("work", { file: "content\n" });
    let [tip = "", tree = ""] = (await scene.user.git(work, "rev-parse", "main", "main^{tree}")).split("\n");
    for (const [name, header, subject] of [
      ["Ren\xe9", "", "Caf\xe9 cr\xe8me"],
      ["\xe9\xd7\xc1\xce", "encoding KOI8-R\n", "\xe4\xc1"],
    ]) {
      const person = `${name} <a@example.com> 2000000000 +0000`;
      const text = `tree ${tree}\nparent ${tip}\nauthor ${person}\ncommitter ${person}\n${header}\n${subject}\n`;
      tip = await hashObject(work, "commit", Buffer.from(text, "latin1"));
    }
    scene.write(work, { ".git/refs/heads/main": `${tip}\n`, ".git/packed-refs": Buffer.from(`${tip} refs/heads/caf\xe9\n`, "latin1") });
    const { relativePath } = await scene.publish(work);
    expect(JSON.parse((await scene.repo("log", relativePath, "main", "--json", "--limit", "2")).stdout)).toMatchObject([
      { author: "Иван", subject: "Да" },
      { author: "René", subject: "Café crème" },
    ]);
    if (kind === "cluster") expect((await scene.repo("history", relativePath, "--json")).stdout).toContain("refs/heads/café");
  });

  test("repo import takes the odd history that a push takes", async () => {
    await using scene = await open();
    const { work, commits } = await oddHistory(scene, pushable);
    for (const [name, tagger] of Object.entries({ dateless: "tagger A <a@example.com>\n", anonymous: "" })) {
      const tag = await hashObject(work, "tag", Buffer.from(`object ${commits[0]}\ntype commit\ntag ${name}\n${tagger}\nOld\n`));
      scene.write(work, { [`.git/refs/tags/${name}`]: `${tag}\n` });
    }
    const repository = scene.newName();
    expect(await scene.repo("import", work, "--as", repository.relativePath)).toMatchObject({ code: 0, stderr: "" });
    await scene.node.call("gitaly.RepositoryService/OptimizeRepository", { repository, strategy: "STRATEGY_EAGER" });
    expect(String((await scene.node.call("gitaly.RepositoryService/Fsck", { repository })).error)).toBe("");
    for (const path of ["tags", "api/tags"]) {
      expect(await (await fetch(`${scene.node.urlOf(repository)}/-/${path}`)).text()).toMatch(/anonymous.*dateless|dateless.*anonymous/s);
    }
    expect(await scene.user.git(work, "ls-remote", scene.node.urlOf(repository), "main")).toContain(commits[0]);
  });

  test("a failed import is counted as failed, leaves no repository, and names the remedy once", async () => {
    await using scene = await open();
    const { user } = scene;
    const { work: nameless } = await oddHistory(scene, ["<a@example.com> 1 +0000"]);
    for (const tag of ["a", "b", "c"]) await user.git(nameless, "tag", tag);
    const lacking = await scene.init("lacking", { file: "one" });
    await scene.commit(lacking, { file: "two" });
    await user.git(scene.path(), "clone", "-q", "--bare", "--depth=1", `file://${lacking}`, "shallow.git");
    const blob = (await user.git(lacking, "rev-parse", "main~:file")).trim();
    rmSync(join(lacking, ".git/objects", blob.slice(0, 2), blob.slice(2)));
    const refless = await scene.init("refless", { file: "one" });
    scene.write(refless, { ".git/refs/heads/main": "damaged\n" });
    for (const [source, remedy] of [
      [nameless, 'set receive.fsck.missingNameBeforeEmail to "ignore"'],
      [`file://${scene.path("shallow.git")}`, "git fetch --unshallow"],
      [lacking, "repair it (see git fsck)"],
      [refless, "its value is damaged"],
    ] as const) {
      const repository = scene.newName();
      const { code, stdout, stderr } = await scene.repo("import", source, "--as", repository.relativePath);
      expect([code, stdout]).toEqual([1, expect.stringMatching(/^0 created, 0 updated, 0 unchanged, 1 failed;/)]);
      expect(stderr.split("\n")).toEqual([expect.stringContaining(remedy), ""]);
      expect(await scene.node.call("gitaly.RepositoryService/RepositoryExists", { repository })).toEqual({ exists: false });
    }
  });
});
