import { expect, test } from "vitest";
import { simRandom } from "../../../support/base/sim-random.ts";
import { randomHistory } from "../../../support/git/random-history.ts";
import type { TempRepo } from "../../../support/git/temp-repo.ts";
import { type GitalyCaller, type Message, onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const bytes = (text: string) => Buffer.from(text, "latin1");

/** Runs stock git on a commit. Returns what has come on top of `main`, or why nothing could. */
async function stock(work: TempRepo, start: string, ...args: string[]): Promise<string> {
  await work.git("checkout", "-q", "-f", "--detach", start);
  const { code } = await work.tryGit(...args);
  if (code === 0) return await described(work, "HEAD");
  const isConflict = (await work.git("ls-files", "-u")) !== "";
  const isSame = (await work.git("write-tree").catch(() => "")) === (await work.git("rev-parse", "HEAD^{tree}"));
  // A revert that changes nothing leaves nothing to abort.
  await work.tryGit(args[0] as string, "--abort");
  return !isConflict && isSame ? "empty" : "conflict";
}

async function described(work: TempRepo, revision: string): Promise<string> {
  return await work.git("log", "--topo-order", "--format=%T %an %ad %s", "--date=raw", `main..${revision}`);
}

/** The same of a call that puts a commit at `ref`. */
async function ours(
  node: GitalyCaller,
  { work, repository }: { work: TempRepo; repository: RepositoryMessage },
  ref: string,
  call: Promise<Message>,
): Promise<string> {
  try {
    await call;
  } catch (error) {
    const text = (error as Error).message;
    if (/result was empty/.test(text)) return "empty";
    if (/conflict|Failed to create merge commit/.test(text)) return "conflict";
    throw error;
  }
  await work.git("fetch", "-q", node.urlOf(repository), ref);
  return await described(work, "FETCH_HEAD");
}

onEachKindOfNode((node) => {
  test.each([5, 24])("merges, picks, reverts and rebases of random histories are those of stock git (seed %i)", async (seed) => {
    await using work = await randomHistory(simRandom(seed));
    const repository = await node.publish(work);
    const scene = { work, repository };
    const sourceSha = await work.git("rev-parse", "other");
    const target = { repository, user, sourceSha, firstParentRef: bytes("refs/heads/main") };
    const trees = (text: string) => text.replaceAll(/^([0-9a-f]{40}) .*$/gm, "$1");

    const merge = { ...target, message: bytes("Merge"), targetRef: bytes("refs/merge-requests/1/merge") };
    const merged = await ours(node, scene, "refs/merge-requests/1/merge", node.call("gitaly.OperationService/UserMergeToRef", merge));
    const stockMerged = await stock(work, "main", "merge", "--no-ff", "-m", "Merge", "other");
    expect(trees(merged)).toBe(trees(stockMerged));

    const rebase = { ...target, targetRef: bytes("refs/merge-requests/1/rebase") };
    const rebased = await ours(node, scene, "refs/merge-requests/1/rebase", node.call("gitaly.OperationService/UserRebaseToRef", rebase));
    // As with Gitaly, a branch that has the whole other one stays as it is, also if it has merges.
    const isNewer = (await work.tryGit("merge-base", "--is-ancestor", "main", "other")).code === 0;
    expect(rebased).toBe(isNewer ? await described(work, "other") : await stock(work, "other", "rebase", "main"));

    const kinds = [
      ["UserCherryPick", "cherry-pick", await work.git("rev-list", "--no-merges", "main..other")],
      ["UserRevert", "revert", await work.git("rev-list", "--max-count=5", "main")],
    ] as const;
    for (const [method, command, list] of kinds) {
      for (const id of list.split("\n").filter(Boolean)) {
        const ref = `${command}-${id}`;
        const request = { repository, user, commit: { id }, branchName: bytes(ref), startBranchName: bytes("main"), message: bytes("x") };
        const made = await ours(node, scene, ref, node.call(`gitaly.OperationService/${method}`, request));
        const flags = command === "revert" ? ["--no-edit"] : [];
        expect([id, command, trees(made)]).toEqual([id, command, trees(await stock(work, "main", command, ...flags, id))]);
      }
    }
  });
});
