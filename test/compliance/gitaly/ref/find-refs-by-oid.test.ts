import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createRefRepo, listRefsWithGit } from "../../../support/git/ref-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/FindRefsByOID";

onEachKindOfNode((node) => {
  test("the refs that git finds, for a whole id or the start of one", async () => {
    await using work = await createRefRepo();
    const repository = await node.publish(work);
    const find = async (more: object) => (await node.call(method, { repository, ...more })).refs;
    const oid = await work.git("rev-parse", "old");
    const withGit = async (...args: string[]) => (await listRefsWithGit(work, ["refname"], `--points-at=${oid}`, ...args)).flat();
    const expected = await withGit("refs/heads/", "refs/tags/");
    expect(expected).toContain("refs/tags/signed");
    expect(await find({ oid })).toEqual(expected);
    expect(await find({ oid: oid.slice(0, 8), limit: 2 })).toEqual(expected.slice(0, 2));
    expect(await find({ oid, refPatterns: ["refs/remotes/"] })).toEqual(["refs/remotes/origin/main"]);
    for (const sortField of ["-refname", "version:refname", "creatordate"]) {
      expect(await find({ oid, sortField })).toEqual(await withGit(`--sort=${sortField}`, "refs/heads/", "refs/tags/"));
    }
    expect(await find({ oid: "1".repeat(40) })).toEqual([]);
    const code = status.INVALID_ARGUMENT;
    for (const bad of [{ oid: "" }, { oid: "1234567" }, { oid, sortField: "committername" }, { oid: "--x" }]) {
      expect(await node.failure(method, { repository, ...bad })).toMatchObject({ code });
    }
  });
});
