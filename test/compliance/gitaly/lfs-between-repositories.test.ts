import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { forUsersOfEachNode } from "../../support/cli/user-scene.ts";
import { jane } from "../../support/grpc/operation-user.ts";

const bytes = (text: string) => Buffer.from(text);
const oidOf = (content: string) => createHash("sha256").update(content).digest("hex");

forUsersOfEachNode((open) => {
  test("a fork has the LFS objects of its source, and a commit that is fetched from it brings its own along, and no others", async () => {
    await using scene = await open();
    const { node, user } = scene;
    const work = await scene.init("work", { ".gitattributes": "*.bin filter=lfs -text\n", "base.bin": "base" });
    const repository = await scene.publish(work);
    const fork = scene.newName();
    await node.call("gitaly.RepositoryService/CreateFork", { repository: fork, sourceRepository: repository });
    const contents = ["base", "fetched", "committed", "picked", "rebased", "private"];
    const missingIn = async (target: object) => {
      const { oids } = await node.call("gitaly_gossip.v1.ClusterService/FindMissingLfsObjects", {
        repository: target,
        oids: contents.map(oidOf),
      });
      return contents.filter((content) => oids.includes(oidOf(content)));
    };
    expect(await missingIn(fork)).toEqual(contents.slice(1));
    for (const branch of contents.slice(1)) {
      await user.git(work, "checkout", "-q", "-b", branch, "main");
      await scene.commit(work, { "new.bin": branch });
    }
    await user.git(work, "push", "-q", "--all", node.urlOf(fork));
    await user.git(work, "checkout", "-q", "-b", "topic", "main");
    await scene.commit(work, { plain: "text" });
    await user.git(work, "push", "-q", node.urlOf(repository), "topic");
    const topic = (await user.git(work, "rev-parse", "topic")).trim();

    const fetch = { repository, sourceRepository: fork, sourceBranch: bytes("fetched"), targetRef: bytes("refs/heads/fetched") };
    expect(await node.call("gitaly.RepositoryService/FetchSourceBranch", fetch)).toEqual({ result: true });
    expect(readFileSync(join(await scene.clone(repository, "fetched"), "new.bin"), "latin1")).toBe("fetched");
    expect(await missingIn(repository)).toEqual(contents.slice(2));

    const from = (branch: string) => ({
      repository,
      user: jane,
      branchName: bytes(branch),
      startRepository: fork,
      startBranchName: bytes(branch),
    });
    await node.call("gitaly.OperationService/UserCommitFiles", [{ header: { ...from("committed"), commitMessage: bytes("Empty") } }]);
    await node.call("gitaly.OperationService/UserCherryPick", { ...from("picked"), commit: { id: topic }, message: bytes("Pick") });
    const header = {
      repository,
      user: jane,
      branch: bytes("topic"),
      branchSha: topic,
      remoteRepository: fork,
      remoteBranch: bytes("rebased"),
    };
    await node.messages("gitaly.OperationService/UserRebaseConfirmable", [{ header }, { apply: true }]);
    expect(await missingIn(repository)).toEqual(["private"]);
  });
});
