import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { createRepository } from "../../../src/grpc/services/repository/create-repository.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { git } from "../../support/git/stock-git.ts";
import { repositoryMessage, ServicesFixture } from "../../support/grpc/services-fixture.ts";
import { startServicesNode } from "../../support/grpc/services-node.ts";

test.each([
  ["", "master", ["file"]],
  ["", "topic", ["file"]],
  // The branch that somebody chose is not there yet.
  ["main", "master", []],
])("with the default branch %j, a clone after a first push of %s has the files %j", async (defaultBranch, pushed, files) => {
  await using dir = await tempDir();
  await using node = await startServicesNode(dir.path);
  await using other = await startServicesNode(dir.path, "n2");
  const request = {
    repository: repositoryMessage("a.git"),
    defaultBranch: Buffer.from(defaultBranch),
    objectFormat: "OBJECT_FORMAT_SHA1",
    referenceBackend: "REFERENCE_BACKEND_UNSPECIFIED",
  } as const;
  await createRepository(node.deps)(request, new ServicesFixture().call());
  const work = join(dir.path, "work");
  await git("init", "-q", "-b", pushed, work);
  await git("-C", work, "update-index", "--add", "--cacheinfo", `100644,${await emptyBlob(work)},file`);
  await git("-C", work, "commit", "-q", "-m", "first");
  await git("-C", work, "push", "-q", `${node.url}/a.git`, pushed);
  for (const { url } of [node, other]) {
    const clone = join(dir.path, `clone-${new URL(url).port}`);
    await git("clone", "-q", `${url}/a.git`, clone);
    expect((await readdir(clone)).filter((name) => name !== ".git")).toEqual(files);
  }
});

async function emptyBlob(work: string): Promise<string> {
  return (await git("-C", work, "hash-object", "-w", "/dev/null")).trim();
}
