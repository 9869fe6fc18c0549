import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserCreateBranch";
const bytes = (text: string) => Buffer.from(text, "latin1");

onEachKindOfNode((node) => {
  const create = (repository: RepositoryMessage, branchName: string, startPoint: string) =>
    node.call(method, { repository, user, branchName: bytes(branchName), startPoint: bytes(startPoint) });

  test.each(["sha1", "sha256"] as const)("a branch starts at any revision that leads to a commit (%s)", async (objectFormat) => {
    await using work = await TempRepo.create({ objectFormat });
    await work.commit("a", "one");
    await work.git("tag", "-a", "-m", "x", "v1");
    const tip = await work.commit("a", "two");
    const repository = await node.publish(work);
    const starts = { one: "main~1", two: "v1", "refs/heads/three": "refs/heads/main", four: tip.slice(0, 10), "\xe4": "HEAD" };
    for (const [name, start] of Object.entries(starts)) {
      const { branch } = await create(repository, name, start);
      expect(branch.name).toEqual(bytes(name));
      expect(branch.targetCommit).toMatchObject({
        id: await work.git("rev-parse", `${start}^{commit}`),
        subject: bytes(await work.git("log", "-1", "--format=%s", start)),
        treeId: await work.git("rev-parse", `${start}^{tree}`),
      });
      const refs = (await work.git("ls-remote", node.urlOf(repository))).split("\n");
      expect(refs).toContain(`${branch.targetCommit.id}\trefs/heads/${name}`);
    }
  });

  test("a name that is taken, or a directory of another one, or no name, is refused", async () => {
    await using work = await TempRepo.create();
    const commit = await work.commit("a", "one");
    await work.git("branch", "improve/awesome");
    const repository = await node.publish(work);
    for (const [branchName, startPoint, message] of [
      ["improve", "main", "reference update: file directory conflict"],
      ["main", "main", "reference update: reference already exists"],
      ["a..b", "main", "reference update: invalid reference format"],
      ["a\nb", "main", "reference update: invalid reference format"],
      ["x", "no-such", "revspec 'no-such' not found"],
      ["x", "--all", "revspec '--all' not found"],
      ["x", `${commit}^{tree}`, `revspec '${commit}^{tree}' not found`],
    ] as const) {
      const request = { repository, user, branchName: bytes(branchName), startPoint: bytes(startPoint) };
      expect(await node.failure(method, request)).toEqual({ code: status.FAILED_PRECONDITION, message, detail: undefined });
    }
  });

  test("bad requests say what is missing, in this order", async () => {
    const repository = await node.create();
    for (const [request, message] of [
      [{ user }, "repository not set"],
      [{ repository, startPoint: bytes("x") }, "empty branch name"],
      [{ repository, branchName: bytes("x") }, "empty user"],
      [{ repository, branchName: bytes("x"), user }, "empty start point"],
    ] as const) {
      expect(await node.failure(method, request)).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
  });
});
