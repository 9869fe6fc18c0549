import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { objectIdOf } from "../../../../src/git/index.ts";
import { checkSignature, commitObject } from "../../../../src/operations/write/commit-object.ts";
import { runGit } from "../../../support/git/stock-git.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";

const date = "1700000000 +0800";
const jane = { name: "Jane Doe", email: "janedoe@gitlab.com", date };

test.each([
  ["sha1", "23ec4ccd7fcc6ecf39431805bbff1cbcb6c23b9d"],
  ["sha256", "0ab6f5df19cb4387f5b1bdac29ea497e12ad4ebd6c50c0a6ade01c75d2f5c5ad"],
] as const)("a commit has the id that Gitaly gives it (%s)", (format, id) => {
  const content = Buffer.from("content");
  const blob = objectIdOf({ type: "blob", content }, format);
  const tree = { type: "tree", content: Buffer.concat([Buffer.from("100644 file.txt\0"), Buffer.from(blob, "hex")]) } as const;
  const commit = commitObject({
    tree: objectIdOf(tree, format),
    parents: [],
    author: { name: "Author Name", email: "author.email@example.com", date: "12345 +0800" },
    committer: { ...jane, date: "12345 +0800" },
    message: Buffer.from("commit message"),
  });
  expect(objectIdOf(commit, format)).toBe(id);
});

test("a commit is the one that stock git makes of the same parts", async () => {
  await using repo = await TempRepo.create();
  const parents = [await repo.commit("a", "one"), await repo.commit("a", "two")];
  const tree = await repo.git("rev-parse", "HEAD^{tree}");
  const message = Buffer.from("One\n\n  two \n\n");
  await writeFile(join(repo.dir, "message"), message);
  for (const name of ["Ja<ne\n D>oe", ",:;<>\"'\nJane Doe,:;<>'\"\n", "J\xc3\xa4ne \\ Doe", "'' a"]) {
    const author = { ...jane, name, email: " <jane@x>;" };
    const commit = commitObject({ tree, parents, author, committer: jane, message });
    const { stdout } = await runGit(["commit-tree", "-p", parents[0] ?? "", "-p", parents[1] ?? "", "-F", "message", tree], {
      cwd: repo.dir,
      env: {
        GIT_AUTHOR_NAME: Buffer.from(name, "latin1").toString(),
        GIT_AUTHOR_EMAIL: author.email,
        GIT_AUTHOR_DATE: date,
        GIT_COMMITTER_NAME: jane.name,
        GIT_COMMITTER_EMAIL: jane.email,
        GIT_COMMITTER_DATE: date,
      },
    });
    expect(`${objectIdOf(commit, "sha1")}\n`).toBe(stdout);
  }
});

test("a name of nothing but forbidden characters is refused", () => {
  for (const wrong of [{ name: "" }, { name: " " }, { name: "<,>" }, { email: "" }]) {
    expect(() => checkSignature({ ...jane, ...wrong })).toThrow("Signature cannot have an empty name or email");
  }
  expect(() => checkSignature(jane)).not.toThrow();
  const parts = { tree: "0".repeat(40), parents: [], author: jane, committer: jane };
  expect(() => commitObject({ ...parts, message: Buffer.from("a\0b") })).toThrow("NUL");
});
