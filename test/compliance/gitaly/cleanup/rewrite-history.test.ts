import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { refsOf, refsOn } from "../../../support/git/git-remote.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.CleanupService/RewriteHistory";
const bytes = (text: string) => Buffer.from(text);

onEachKindOfNode((node) => {
  test("removes blobs and replaces text in the history of all refs", async () => {
    await using work = await TempRepo.create();
    const untouched = await work.commit("readme", "hello\n");
    await work.git("branch", "old");
    await work.commit("large", "to be removed\n", "Only adds the blob");
    await work.commit("config", "password=hunter2 key-123\n", "Configure");
    await work.git("tag", "-a", "-m", "Release", "v1");
    await work.git("update-ref", "refs/keep-around/x", "HEAD");
    const blob = await work.git("rev-parse", "HEAD:large");
    const repository = await node.publish(work);

    await node.call(method, [{ repository, blobs: [blob] }, { redactions: [bytes("hunter2"), bytes("regex:key-\\d+==>KEY")] }]);

    await using copy = await TempRepo.create();
    await copy.git("fetch", "-q", "--update-head-ok", node.urlOf(repository), "+refs/*:refs/*");
    const main = await copy.git("rev-parse", "main");
    expect(await refsOf(copy)).toEqual({
      "refs/heads/main": main,
      "refs/heads/old": untouched,
      "refs/keep-around/x": main,
      "refs/tags/v1": expect.not.stringMatching(main),
    });
    expect(await copy.git("rev-parse", "v1^{}", "main^")).toBe(`${main}\n${untouched}`);
    expect(await copy.git("ls-tree", "--name-only", "main")).toBe("config\nreadme");
    expect(await copy.git("show", "main:config")).toBe("password=***REMOVED*** KEY");
  });

  test("refuses bad requests, and changes nothing", async () => {
    await using work = await TempRepo.create();
    await work.commit("config", "secret\n");
    const repository = await node.publish(work);
    const redactions = [bytes("secret")];
    for (const [requests, message] of [
      [[{ repository }], "no object IDs or text replacements specified"],
      [[{ repository, redactions }, { repository }], "subsequent requests must not contain repository"],
      [[{ repository, redactions, blobs: ["main"] }], 'validating object ID: invalid object ID: "main", expected length 40, got 4'],
      [[{ repository, redactions: [bytes("a\nb")] }], "redaction pattern contains newline"],
      [[{ repository, redactions: [bytes("regex:secret(")] }], "a redaction is not a valid regular expression"],
      [[{ repository: await node.create({ objectFormat: "OBJECT_FORMAT_SHA256" }), redactions }], expect.stringContaining("SHA256")],
    ] as const) {
      expect(await node.failure(method, requests)).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
    expect(await refsOn(node, repository)).toEqual(await refsOf(work));
  });
});
