import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type Files, forUsersOfEachNode, type UserScene } from "../../support/cli/user-scene.ts";
import type { RepositoryMessage } from "../../support/grpc/gitaly-scene.ts";
import { jane } from "../../support/grpc/operation-user.ts";

const attributes = `[attr]prose text eol=crlf
*.txt text
*.auto text=auto
*.bat eol=crlf
*.old crlf
*.doc prose
*.c ident
*.raw binary eol=lf
*.bin filter=lfs diff=lfs merge=lfs -text
*.secret filter=crypt
*.rc text working-tree-encoding=UTF-16LE
*.jp working-tree-encoding=SHIFT-JIS
`;
const commitOptions = ["--branch", "main", "--message", "Change", "--author", "Ann <ann@example.com>"];
const crlf = "one\r\ntwo\r\n";
const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb\nsize 1\n`;

const files: Files = {
  ...Object.fromEntries(["txt", "auto", "bat", "old", "doc", "raw", "other", "bin"].map((suffix) => [`a.${suffix}`, crlf])),
  "lone-cr.txt": "a\rb\r\n",
  "lone-cr.auto": "a\rb\r\n",
  "nul.auto": "a\0\r\n",
  "control.auto": "\x01\r\n",
  "dos.auto": "a\r\n\x1a",
  "was-crlf.auto": `${crlf}three\r\n`,
  // A CRLF spans two chunks.
  "long.txt": `${"x".repeat(65_535)}\r\n`.repeat(2),
  "a.c": "$Id: 123 $ $Id:\n$ $Id$ $$Id: x$\n",
  "kept/a.txt": crlf,
  "new/.gitattributes": "*.other text\n",
  "new/a.other": crlf,
  "empty.bin": "",
  "one.bin": "a",
  "pointer.bin": pointer,
};

function commitChanges(scene: UserScene, repository: RepositoryMessage, changes: readonly object[]) {
  return scene.post(repository, "commits", { branch: "main", message: "Change", changes });
}

const write = (path: string, content: string | Uint8Array) => ({
  action: "write",
  path,
  content_base64: Buffer.from(content).toString("base64"),
});

forUsersOfEachNode((open) => {
  test("the JSON API and the CLI store the tree that git add stores, and a clone gets the LFS objects", async () => {
    await using scene = await open();
    const work = await scene.init("work", { "was-crlf.auto": crlf });
    scene.write(work, { ".gitattributes": attributes, "kept/.gitattributes": "*.txt -text\n" });
    await scene.commit(work, {});
    const [viaApi, viaCli] = [await scene.publish(work), await scene.publish(work)];
    const changes = Object.entries(files).map(([path, content]) => write(path, content));
    expect(await commitChanges(scene, viaApi, changes)).toMatchObject({ status: 201 });
    await scene.commit(work, files);
    const paths = Object.keys(files).map((path) => `${path}=${join(work, path)}`);
    expect(await scene.repo("commit", viaCli.relativePath, ...paths, ...commitOptions)).toMatchObject({ code: 0, stderr: "" });
    for (const repository of [viaApi, viaCli]) {
      const clone = await scene.clone(repository);
      expect(await scene.user.git(clone, "ls-tree", "-r", "HEAD")).toBe(await scene.user.git(work, "ls-tree", "-r", "HEAD"));
      expect(readFileSync(join(clone, "a.bin"), "latin1")).toBe(crlf);
    }
  });

  test("a move converts for the new path, and what the server cannot convert is refused with the reason", async () => {
    await using scene = await open();
    const repository = await scene.publish(await scene.init("work", { ".gitattributes": attributes, a: crlf, b: "large", "c.bin": "c" }));
    const refusal = async (...changes: object[]) => {
      const { status, body } = await commitChanges(scene, repository, changes);
      return `${status} ${JSON.stringify(body)}`;
    };
    expect(await refusal(write("a.secret", "x"))).toMatch(/^409 .*filter for this path that the server cannot run.*a\.secret/);
    expect(await refusal(write("a.rc", Buffer.from("text\n", "utf16le")))).toMatch(/^409 .*send the content as UTF-8/);
    expect(await refusal(write("a.rc", Buffer.from([0xe9])))).toMatch(/^409 .*send the content as UTF-8/);
    expect(await refusal(write("a.jp", "\u00e9"))).toMatch(/^409 .*only characters of that encoding/);
    expect(await scene.repo("commit", repository.relativePath, `a.secret=${scene.path("work/a")}`, ...commitOptions)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('"a.secret": .gitattributes selects a filter'),
    });
    expect(await refusal({ action: "move", from: "c.bin", path: "c" })).toMatch(/^409 .*the file is in LFS/);
    const lfsConfig = write(".lfsconfig", "[lfs]\n\turl = https://lfs.example.com/\n");
    expect(await refusal(lfsConfig, write("d.bin", "d"))).toMatch(/^409 .*\.lfsconfig names the LFS server/);

    const moves = [
      { action: "move", from: "a", path: "a.txt" },
      { action: "move", from: "b", path: "b.bin" },
      { action: "move", from: "c.bin", path: "d.bin" },
    ];
    expect(await commitChanges(scene, repository, [...moves, write("a.jp", "\u65e5\u672c\n"), write("a.rc", "\u00e9\r\n")])).toMatchObject({
      status: 201,
    });
    const clone = await scene.clone(repository);
    expect(["a.txt", "b.bin", "d.bin", "a.rc"].map((path) => readFileSync(join(clone, path), "latin1"))).toEqual([
      "one\ntwo\n",
      "large",
      "c",
      "\xe9\0\n\0",
    ]);
    await scene.user.git(clone, "add", "--renormalize", ".");
    expect(await scene.user.git(clone, "status", "--porcelain")).toBe("");
  });

  test("UserCommitFiles stores content as it is sent, like Gitaly", async () => {
    await using scene = await open();
    const repository = await scene.publish(await scene.init("work", { ".gitattributes": attributes }));
    await scene.node.call("gitaly.OperationService/UserCommitFiles", [
      { header: { repository, user: jane, branchName: Buffer.from("main"), commitMessage: Buffer.from("Add") } },
      ...["a.txt", "a.bin"].flatMap((path) => [
        { action: { header: { action: "CREATE", filePath: Buffer.from(path) } } },
        { action: { content: Buffer.from(crlf) } },
      ]),
    ]);
    for (const path of ["a.txt", "a.bin"]) expect((await scene.repo("cat", repository.relativePath, `main:${path}`)).stdout).toBe(crlf);
  });
});
