import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createRefRepo, signature } from "../../../support/git/ref-repo.ts";
import type { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/FindTag";

onEachKindOfNode((node) => {
  let work: TempRepo;
  let repository: RepositoryMessage;
  beforeAll(async () => {
    work = await createRefRepo();
    repository = await node.publish(work);
  });
  afterAll(() => work[Symbol.asyncDispose]());
  const find = async (name: string) => (await node.call(method, { repository, tagName: Buffer.from(name, "latin1") })).tag;

  test.each([
    ["annotated", "Title\n\nText", "NONE"],
    ["nested", "A tag of a tag", "NONE"],
    ["silent", "", "NONE"],
    ["signed", `Signed\n${signature.trimEnd()}`, "PGP"],
    ["long", "x".repeat(10_240), "NONE"],
  ])("the annotated tag %s has its text and the commit at its end", async (name, message, signatureType) => {
    const tag = await find(name);
    const [id, commit] = (await work.git("rev-parse", name, `${name}^{commit}`)).split("\n");
    expect(tag).toMatchObject({ id, name: Buffer.from(name), signatureType, targetCommit: { id: commit } });
    expect(tag.message.toString()).toBe(message);
    expect(tag.messageSize).toBe(name === "long" ? "20000" : String(message.length));
    const date = { seconds: "1450000000", nanos: 0 };
    expect(tag.tagger).toEqual({ name: Buffer.from("T"), email: Buffer.from("t@u"), date, timezone: Buffer.from("-0200") });
  });

  test("a tag of a commit has no text, one of a file no commit, and a tag may be named like another commit", async () => {
    const first = await work.git("rev-parse", "old");
    const none = { tagger: null, message: Buffer.alloc(0), messageSize: "0" };
    expect(await find("v1.10")).toMatchObject({ ...none, id: first, targetCommit: { id: first } });
    expect(await find("a/blob")).toMatchObject({ ...none, id: await work.git("rev-parse", "a/blob"), targetCommit: null });
    expect((await find(first)).id).toBe(await work.git("rev-parse", "side"));
  });

  test("for a tag that does not exist, the error says which one", async () => {
    expect(await node.failure(method, { repository, tagName: Buffer.from("v1.*") })).toEqual({
      code: status.NOT_FOUND,
      message: "tag does not exist",
      detail: {
        type: "gitaly.FindTagError",
        message: expect.objectContaining({ tagNotFound: { referenceName: Buffer.from("refs/tags/v1.*") } }),
      },
    });
    expect(await node.failure(method, { repository })).toMatchObject({ code: status.INVALID_ARGUMENT, message: "tag name is empty" });
  });
});
