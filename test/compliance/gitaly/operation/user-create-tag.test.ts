import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";
import { jane } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserCreateTag";
const bytes = (text: string) => Buffer.from(text, "latin1");
/** Who makes tags in `TempRepo`, and when. */
const committer = { ...jane, name: bytes("Committer"), email: bytes("committer@example.com"), timezone: "" };
const timestamp = { seconds: 1_700_000_000, nanos: 34 };

onEachKindOfNode((node) => {
  const request = (repository: RepositoryMessage, tagName: string, targetRevision: string, message = "") => ({
    ...{ repository, user: committer, timestamp, tagName: bytes(tagName), targetRevision: bytes(targetRevision), message: bytes(message) },
  });
  const fetch = (work: TempRepo, repository: RepositoryMessage) =>
    work.git("fetch", "-q", node.urlOf(repository), "refs/tags/*:refs/made/*");

  test.each(["sha1", "sha256"] as const)("an annotated tag is the same object that stock git makes (%s)", async (objectFormat) => {
    await using work = await TempRepo.create({ objectFormat });
    const commit = await work.commit("a", "one");
    const repository = await node.publish(work);
    const { tag } = await node.call(method, request(repository, "v1", "main", "First\n\nof m\xc3\xa4ny\n"));
    await work.git("tag", "-a", "--cleanup=verbatim", "-m", "First\n\nof mäny\n", "v1");
    expect(tag.id).toBe(await work.git("rev-parse", "v1"));
    expect(tag).toMatchObject({ name: bytes("v1"), message: bytes("First\n\nof m\xc3\xa4ny\n"), messageSize: "16", tagger: null });
    expect(tag.targetCommit).toMatchObject({ id: commit });
    const long = "0123456789abcdef\n".repeat(3000);
    const { tag: longTag } = await node.call(method, request(repository, "long", "main", long));
    await work.git("tag", "-a", "--cleanup=verbatim", "-m", long, "long");
    expect(longTag.id).toBe(await work.git("rev-parse", "long"));
    expect(longTag).toMatchObject({ message: bytes(long.slice(0, 10_240)), messageSize: "51000" });
    const nested = await node.call(method, request(repository, "v2", "v1", "Of a tag"));
    await fetch(work, repository);
    expect(await work.git("cat-file", "tag", "refs/made/v2")).toContain(`object ${tag.id}\ntype tag\ntag v2\n`);
    expect(nested.tag.targetCommit).toMatchObject({ id: commit });
    await work.git("fsck", "--strict");
  });

  test("the tagger has the local time of the zone, and no characters that git forbids", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "one");
    const repository = await node.publish(work);
    const user = { ...jane, name: bytes("Ja<ne\n D>oe") };
    await node.call(method, { ...request(repository, "v1", "main", "x"), user, timestamp: { seconds: 12, nanos: 34 } });
    await fetch(work, repository);
    expect(await work.git("cat-file", "tag", "refs/made/v1")).toContain("\ntagger Jane Doe <janedoe@gitlab.com> 12 +0800\n\nx");
    const failure = await node.failure(method, { ...request(repository, "v2", "main"), user: { ...jane, timezone: "Not/AZone" } });
    expect(failure).toMatchObject({ code: status.INVALID_ARGUMENT, message: "unknown time zone Not/AZone" });
  });

  test("without text in its message a tag has no object, and it can stand for anything", async () => {
    await using work = await TempRepo.create();
    const commit = await work.commit("a", "one");
    await work.git("tag", "-a", "-m", "x", "annotated");
    const repository = await node.publish(work);
    for (const [name, target, message, type] of [
      ["spaces", "main", " \t\t", "commit"],
      ["dot", "main", ".", "tag"],
      ["nbsp", "main", "\xc2\xa0", "tag"],
      ["peeled", "annotated", "", "commit"],
      ["tree", "main^{tree}", "", "tree"],
      ["file", "main:a", "", "blob"],
      ["told", "main:a", "About a file", "tag"],
    ] as const) {
      const { tag } = await node.call(method, request(repository, name, target, message));
      await fetch(work, repository);
      expect([name, await work.git("cat-file", "-t", `refs/made/${name}`)]).toEqual([name, type]);
      expect(tag.id).toBe(await work.git("rev-parse", `refs/made/${name}`));
      const peeled = await work.git("rev-parse", `refs/made/${name}^{}`);
      expect(tag.targetCommit?.id ?? null).toBe(peeled === commit ? commit : null);
    }
  });

  test("a tag that exists stays, and a missing target is reported first", async () => {
    await using work = await TempRepo.create();
    const commit = await work.commit("a", "one");
    await work.git("tag", "v1");
    const repository = await node.publish(work);
    const missing = { code: status.FAILED_PRECONDITION, message: "revspec 'no-such' not found" };
    expect(await node.failure(method, request(repository, "v1", "no-such"))).toMatchObject(missing);
    const referenceExists = { referenceName: bytes("refs/tags/v1"), oid: commit };
    expect(await node.failure(method, request(repository, "v1", "main", "x"))).toMatchObject({
      ...{ code: status.ALREADY_EXISTS, message: "tag reference exists already" },
      detail: { type: "gitaly.UserCreateTagError", message: { referenceExists } },
    });
    expect(await node.failure(method, request(repository, "v1/x", "main"))).toMatchObject({
      ...{ code: status.FAILED_PRECONDITION, message: "reference update failed: reference update: file directory conflict" },
      detail: { message: { referenceUpdate: { referenceName: bytes("refs/tags/v1/x"), oldOid: "0".repeat(40), newOid: commit } } },
    });
    expect(await node.failure(method, request(repository, "a..b", "main", "x"))).toMatchObject({
      code: status.NOT_FOUND,
      message: "Gitlab::Git::CommitError: Could not update refs/tags/a..b. Please refresh and try again.",
    });
  });

  test("bad requests say what is wrong, in this order", async () => {
    const repository = await node.create();
    const whole = { repository, user: jane, tagName: bytes("v1"), targetRevision: bytes("main"), message: bytes("x") };
    for (const [change, message] of [
      // As with Gitaly's proxy, a call without a repository reaches no server that could look at the rest.
      [{ repository: null, tagName: bytes("") }, "repository not set"],
      [{ tagName: bytes(""), user: null }, "empty tag name"],
      [{ tagName: bytes("a b"), user: null }, "invalid tag name: revision can't contain whitespace"],
      [{ user: null, targetRevision: bytes("") }, "empty user"],
      [{ targetRevision: bytes(""), message: bytes("\0") }, "empty target revision"],
      [{ message: bytes("a\0b") }, "tag message contains NUL byte"],
    ] as const) {
      expect(await node.failure(method, { ...whole, ...change })).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
  });
});
