import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";
import { refsOn } from "../../../support/git/git-remote.ts";
import { commitRequests, create } from "../../../support/grpc/file-changes.ts";
import { GitalyCaller } from "../../../support/grpc/gitaly-scene.ts";
import { type OtherStorage, startOtherStorage } from "../../../support/grpc/other-storage.ts";
import { archiveOf, entry, storedHooks } from "../../../support/hooks/hook-archives.ts";

const service = "gitaly.RepositoryService";
const method = `${service}/ReplicateRepository`;
const bytes = (text: string) => Buffer.from(text);

let storage: OtherStorage;
let other: GitalyCaller;
beforeAll(async () => {
  storage = await startOtherStorage();
  other = storage.caller;
});
afterAll(() => storage[Symbol.asyncDispose]());

describe.each(["cluster", "standalone"] as const)("%s", (kind) => {
  const withToken = (given?: string) => new GitalyCaller(inject("gitalyNodes")[kind], () => storage.metadata(given));
  const node = withToken();
  const pair = (name: string) => {
    const relativePath = `moved/${kind}-${name}.git`;
    return { source: { storageName: "other", relativePath }, repository: { storageName: "default", relativePath } };
  };

  test("the copy has the source's refs, HEAD, hooks and checksum, also when it is repeated", async () => {
    const request = pair("full");
    const { source, repository } = request;
    const expectCopy = async () => {
      await node.call(method, request);
      expect(await refsOn(node, repository)).toEqual(await refsOn(other, source));
      for (const [call, more] of [
        [`${service}/CalculateChecksum`, {}],
        ["gitaly.RefService/FindDefaultBranchName", { headOnly: true }],
      ] as const) {
        expect(await node.call(call, { repository, ...more })).toEqual(await other.call(call, { repository: source, ...more }));
      }
    };
    await other.call(`${service}/CreateRepository`, {
      repository: source,
      objectFormat: "OBJECT_FORMAT_SHA256",
      defaultBranch: bytes("trunk"),
    });
    await expectCopy();

    const writeRef = (ref: string, revision: string) =>
      other.call(`${service}/WriteRef`, { repository: source, ref: bytes(ref), revision: bytes(revision) });
    const { branchUpdate } = await other.call("gitaly.OperationService/UserCommitFiles", commitRequests(source, [create("f", "text")]));
    for (const ref of ["refs/heads/topic", "refs/merge-requests/1/head"]) await writeRef(ref, branchUpdate.commitId);
    await writeRef("HEAD", "refs/heads/topic");
    await other.call(`${service}/SetCustomHooks`, [{ repository: source, data: archiveOf(entry("custom_hooks/notes")) }]);
    await expectCopy();
    expect(String(await storedHooks(node, repository))).toContain("custom_hooks/notes");

    await writeRef("HEAD", "refs/heads/main");
    await other.call("gitaly.RefService/DeleteRefs", { repository: source, refs: [bytes("refs/heads/topic")] });
    await writeRef("refs/heads/topic/below", branchUpdate.commitId);
    await expectCopy();
    await expectCopy();
  });

  test("a failure leaves no repository", async () => {
    const request = pair("missing");
    expect(await node.failure(method, request)).toMatchObject({ code: status.NOT_FOUND, message: "invalid source repository" });
    await other.call(`${service}/CreateRepository`, { repository: request.source });
    expect((await withToken("wrong").failure(method, request)).code).toBe(status.PERMISSION_DENIED);
    for (const storageName of ["default", "unknown"]) {
      expect((await node.failure(method, { ...request, source: { ...request.source, storageName } })).code).toBe(status.INVALID_ARGUMENT);
    }
    expect(await node.call(`${service}/RepositoryExists`, request)).toEqual({ exists: false });
  });
});
