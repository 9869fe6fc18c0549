import { expect, test } from "vitest";
import { neverAborted, unknownCaller } from "../../../src/base/index.ts";
import { rewriteHistory } from "../../../src/repository/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { startServicesNode } from "../../support/grpc/services-node.ts";

test("a rewrite changes nothing if a branch with the old history is pushed meanwhile", async () => {
  await using dir = await tempDir();
  await using node = await startServicesNode(dir.path);
  await using work = await TempRepo.create();
  const repositories = node.deps.repositories();
  const name = { storageName: "default", relativePath: "app.git" };
  await repositories.create(name, { objectFormat: "sha1", head: "refs/heads/main", headChosen: true }, neverAborted);
  const oid = await work.commit("config", "secret");
  await work.git("push", "-q", `${node.url}/app.git`, "main");

  const filterHistory: typeof node.deps.filterHistory = async (...args) => {
    await work.git("push", "-q", `${node.url}/app.git`, "main:late");
    return await node.deps.filterHistory(...args);
  };
  await using version = await repositories.open(name, neverAborted);
  const filter = { blobs: [], redactions: [Buffer.from("secret")] };
  const rewriting = rewriteHistory({ repositories, name, caller: unknownCaller, filterHistory }, version, filter, neverAborted);
  await expect(rewriting).rejects.toMatchObject({ code: "conflict" });
  expect(await work.git("ls-remote", "--heads", `${node.url}/app.git`)).toBe(`${oid}\trefs/heads/late\n${oid}\trefs/heads/main`);
});

test.each([
  ["a new branch", "HEAD:late", "history was rewritten"],
  ["a branch that is being rewritten", "HEAD:main", "checksum altered"],
])("a push to %s while the new history is stored is a conflict", async (_title, refspec, message) => {
  await using dir = await tempDir();
  await using node = await startServicesNode(dir.path);
  await using work = await TempRepo.create();
  const repositories = node.deps.repositories();
  const name = { storageName: "default", relativePath: "app.git" };
  await repositories.create(name, { objectFormat: "sha1", head: "refs/heads/main", headChosen: true }, neverAborted);
  await work.commit("config", "secret");
  await work.git("push", "-q", `${node.url}/app.git`, "main");
  await work.commit("more", "text");

  const filterHistory: typeof node.deps.filterHistory = async (...args) => {
    const filtered = await node.deps.filterHistory(...args);
    const pack = filtered.pack.bind(filtered);
    filtered.pack = async function* (...packArgs) {
      await work.git("push", "-q", `${node.url}/app.git`, refspec);
      yield* pack(...packArgs);
    };
    return filtered;
  };
  await using version = await repositories.open(name, neverAborted);
  const filter = { blobs: [], redactions: [Buffer.from("secret")] };
  const rewriting = rewriteHistory({ repositories, name, caller: unknownCaller, filterHistory }, version, filter, neverAborted);
  await expect(rewriting).rejects.toMatchObject({ code: "conflict", message: expect.stringContaining(message) });
});
