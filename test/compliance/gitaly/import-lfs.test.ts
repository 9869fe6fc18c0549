import { createHash } from "node:crypto";
import { readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { forUsersOfEachNode } from "../../support/cli/user-scene.ts";

const tracked = { ".gitattributes": "*.bin filter=lfs -text\n" };
const oidOf = (content: string) => createHash("sha256").update(content).digest("hex");

function objectFile(work: string, content: string): string {
  const oid = oidOf(content);
  return join(work, ".git/lfs/objects", oid.slice(0, 2), oid.slice(2, 4), oid);
}

forUsersOfEachNode((open) => {
  test("a directory's LFS objects are copied once, and missing and damaged ones are named until they are repaired", async () => {
    await using scene = await open();
    const work = await scene.init("work", {
      ...tracked,
      "a.bin": "old",
      "lost one.bin": "lost",
      "damaged.bin": "damaged",
      "cut.bin": "cut",
    });
    await scene.commit(work, { "a.bin": "new", "same.bin": "new", "empty.bin": "" });
    rmSync(objectFile(work, "lost"));
    writeFileSync(objectFile(work, "damaged"), "DAMAGED");
    writeFileSync(objectFile(work, "cut"), "c");
    const repository = scene.newName();
    const run = (...options: string[]) => scene.repo("import", work, "--as", repository.relativePath, ...options);

    const first = await run();
    expect(first).toMatchObject({ code: 1, stdout: expect.stringMatching(/^1 created, .*\n2 LFS objects copied, 3 not copied\n$/) });
    const isProgress = (line: string) => /^gitaly: \d of 1 repositories/.test(line);
    const lines = first.stderr.split("\n").filter((line) => !isProgress(line));
    expect(lines.sort()).toEqual([
      "",
      ...[
        `${oidOf("lost").slice(0, 10)} (lost one.bin): missing in the source; run git lfs fetch --all there`,
        `${oidOf("damaged").slice(0, 10)} (damaged.bin): damaged in the source`,
        `${oidOf("cut").slice(0, 10)} (cut.bin): the size differs`,
      ]
        .sort()
        .map((text) => expect.stringContaining(text)),
    ]);
    expect(await run()).toMatchObject({ code: 1, stdout: expect.stringMatching(/1 unchanged.*\n0 LFS objects copied, 3 not copied\n$/) });

    for (const content of ["lost", "damaged", "cut"]) writeFileSync(objectFile(work, content), content);
    for (const options of [["--dry-run"], []]) {
      const { code, stdout } = await run("--json", ...options);
      expect([code, JSON.parse(stdout).repositories]).toMatchObject([0, [{ result: "updated", changed_refs: 0, copied_lfs_objects: 3 }]]);
    }
    expect(await run()).toMatchObject({ code: 0, stdout: expect.stringMatching(/^0 created, 0 updated, 1 unchanged; 0 B sent.*\n$/) });

    await scene.commit(work, { "later.bin": "later" });
    renameSync(join(work, ".git/lfs"), scene.path("elsewhere"));
    await scene.user.git(work, "config", "lfs.storage", scene.path("elsewhere"));
    expect(await run()).toMatchObject({ code: 0, stdout: expect.stringContaining("\n1 LFS object copied\n") });
    const clone = await scene.clone(repository);
    await scene.user.git(clone, "checkout", "-q", "main~2");
    expect(readFileSync(join(clone, "a.bin"), "latin1")).toBe("old");
  });

  test("a URL's LFS objects are copied, also into a repository that has the refs already, and one that the source lacks is named", async () => {
    await using scene = await open();
    const { node, user } = scene;
    const work = await scene.init("work", { ...tracked, "a.bin": "served" });
    const source = await scene.publish(work);
    const target = await node.create({ defaultBranch: Buffer.from("main") });
    await user.git(work, "push", "-q", "--no-verify", node.urlOf(target), "main");
    const run = (...options: string[]) => scene.repo("import", node.urlOf(source), "--as", target.relativePath, ...options);
    expect(await run("--dry-run")).toMatchObject({ code: 0, stdout: expect.stringMatching(/1 updated.*\n1 LFS object copied\n/) });
    expect(await run()).toMatchObject({ code: 0, stdout: expect.stringMatching(/1 updated.*\n1 LFS object copied\n$/) });
    expect(readFileSync(join(await scene.clone(target), "a.bin"), "latin1")).toBe("served");

    expect(await scene.repo("import", `file://${work}`, "--as", scene.newName().relativePath)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("\n1 LFS object copied\n"),
    });

    await scene.commit(work, { "b.bin": "never pushed", "c.bin": "pushed" });
    await user.git(work, "push", "-q", "--no-verify", node.urlOf(source), "main");
    await user.git(work, "lfs", "push", "--object-id", node.urlOf(source), oidOf("pushed"));
    expect(await run()).toMatchObject({
      code: 1,
      stdout: expect.stringContaining("1 LFS object copied, 1 not copied"),
      stderr: expect.stringMatching(/\(b\.bin\): the download failed .*push it there/),
    });
  });
});
