import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { TempRepo } from "../../../support/git/temp-repo.ts";
import { createTreeRepo } from "../../../support/git/tree-repo.ts";
import { type Message, onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.BlobService/ListBlobs";

onEachKindOfNode((node) => {
  let work: TempRepo;
  let repository: RepositoryMessage;
  beforeAll(async () => {
    work = await createTreeRepo("sha256");
    await work.git("tag", "-a", "-m", "First", "v1");
    await work.commit("README.md", "# Second\n");
    await work.commit("large", Buffer.alloc(2_500_000, "abc"));
    repository = await node.publish(work);
  });
  afterAll(() => work[Symbol.asyncDispose]());
  const list = async (revisions: string[], more: object = {}): Promise<Message[]> =>
    (await node.messages(method, { repository, revisions, ...more })).flatMap(({ blobs }) => blobs);
  const withGit = async (...revisions: string[]) => {
    const flags = ["--objects", "--in-commit-order", "--filter=object:type=blob", "--filter-provided-objects"];
    const output = await work.git("rev-list", ...flags, ...revisions);
    return output === "" ? [] : output.split("\n").map((line) => /^(\S+) ?(.*)$/s.exec(line)?.slice(1));
  };

  test.each([
    [["main"]],
    [["--all"]],
    [["main", "--not", "v1"]],
    [["v1..main"]],
    [["^v1", "main"]],
    [["--all", "--not", "--branches=ma*"]],
    [["main:a"]],
    [["main:README.md", "main:odd/z"]],
  ])("the blobs of %j, as git lists them", async (revisions) => {
    const blobs = await list(revisions, { withPaths: true });
    expect(blobs.map(({ oid, path }) => [oid, path.toString("latin1")])).toEqual(await withGit(...revisions));
    for (const { oid, size, data } of blobs.slice(0, 2)) expect([size, data.length]).toEqual([await work.git("cat-file", "-s", oid), 0]);
  });

  test("contents come in parts that fit into messages, or up to a limit", async () => {
    const [first, ...parts] = await list(["main:large"], { bytesLimit: -1 });
    expect(Buffer.concat([first, ...parts].map(({ data }) => data)).equals(Buffer.alloc(2_500_000, "abc"))).toBe(true);
    expect([first.size, ...new Set(parts.map(({ oid }) => oid))]).toEqual(["2500000", ""]);
    const cut = await list(["main"], { bytesLimit: 3, limit: 2 });
    expect(cut.map(({ oid }) => [oid])).toEqual((await withGit("main")).slice(0, 2).map((found) => found?.slice(0, 1)));
    expect(cut.map(({ data }) => data.length)).toEqual([3, 3]);
  });

  test("an unknown revision and an option are errors", async () => {
    expect(await node.failure(method, { repository, revisions: ["none"] })).toMatchObject({ code: status.NOT_FOUND });
    const code = status.INVALID_ARGUMENT;
    expect(await node.failure(method, { repository, revisions: ["--output=/x"] })).toMatchObject({ code });
    expect(await node.failure(method, { repository })).toMatchObject({ code, message: "missing revisions" });
    expect(await node.messages(method, { repository: await node.create(), revisions: ["--all"] })).toEqual([]);
  });
});
