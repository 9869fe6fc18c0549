import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.DiffService/FindChangedPaths";

onEachKindOfNode((node) => {
  let work: TempRepo;
  let repository: RepositoryMessage;
  const ids = { root: "", moved: "", merge: "", side: "" };
  beforeAll(async () => {
    work = await TempRepo.create();
    const text = "a text that is long enough\nto be found again\n";
    ids.root = await work.commit("old.txt", text);
    await work.git("checkout", "-q", "-b", "side");
    ids.side = await work.commit("both.txt", "side\n");
    await work.git("checkout", "-q", "main");
    await work.git("mv", "old.txt", "new.txt");
    ids.moved = await work.commit("both.txt", "main\n");
    await work.tryGit("merge", "-q", "side");
    ids.merge = await work.commit("both.txt", "merged\n");
    repository = await node.publish(work);
  });
  afterAll(() => work[Symbol.asyncDispose]());

  /** One line for each file: its commit, letter and paths. */
  const paths = async (request: object): Promise<string[]> => {
    const messages = await node.messages(method, { repository, ...request });
    return messages.flatMap((message) =>
      message.paths.map(({ commitId, status: kind, oldPath, path, oldBlobId, newBlobId }: Message) =>
        [commitId, oldBlobId, newBlobId, kind[0], ...(oldPath.length > 0 ? [oldPath] : []), path].join(" "),
      ),
    );
  };
  /** The same from stock git. */
  const stock = async (commit: string, ...flags: string[]): Promise<string[]> => {
    const output = await work.git("diff-tree", "-r", "--root", "--no-abbrev", "--no-commit-id", ...flags, commit);
    return output.split("\n").map(
      (line) =>
        `${commit} ${line
          .replace(/^:\d+ \d+ /, "")
          .replace(/\d*\t/, " ")
          .replace("\t", " ")}`,
    );
  };

  test("commits with their parents, merges, and root commits", async () => {
    const commits = [ids.root, ids.moved, ids.merge];
    const expected = [...(await stock(ids.root)), ...(await stock(ids.moved)), ...(await stock(ids.merge, "-m"))];
    expect(await paths({ commits })).toEqual(expected);
    expect(await paths({ requests: commits.map((commitRevision) => ({ commitRequest: { commitRevision } })) })).toEqual(expected);
    const renames = await paths({ commits: ["main~1"], findRenames: true });
    expect(renames).toEqual(await stock(ids.moved, "-M30%"));
    expect(renames[1]).toMatch(/ R old\.txt new\.txt$/);
    expect(await paths({ commits, diffFilters: ["DIFF_STATUS_DELETED"] })).toEqual(expected.filter((line) => / D /.test(line)));
  });

  test("a merge has one entry for each parent if only files count that differ from all of them", async () => {
    const blobs = await Promise.all([ids.moved, ids.side, ids.merge].map((commit) => work.git("rev-parse", `${commit}:both.txt`)));
    expect(await paths({ commits: [ids.merge], mergeCommitDiffMode: "MERGE_COMMIT_DIFF_MODE_ALL_PARENTS" })).toEqual([
      `${ids.merge} ${blobs[0]} ${blobs[2]} M both.txt`,
      `${ids.merge} ${blobs[1]} ${blobs[2]} M both.txt`,
    ]);
  });

  test("trees, and commits with other parents", async () => {
    const treeRequest = { leftTreeRevision: ids.root, rightTreeRevision: "side" };
    const [added] = await stock(ids.side);
    expect(await paths({ requests: [{ treeRequest }] })).toEqual([added?.replace(ids.side, "")]);
    const commitRequest = { commitRevision: ids.side, parentCommitRevisions: [ids.root] };
    expect(await paths({ requests: [{ commitRequest }] })).toEqual([added]);
    expect(await paths({ requests: [{ commitRequest }, { treeRequest }] })).toEqual(
      [added, added].map((line) => line?.replace(ids.side, "")),
    );
    expect(await paths({ requests: [] })).toEqual([]);
  });

  test("errors", async () => {
    const failure = (request: object) => node.failure(method, { repository, ...request });
    expect(await failure({ commits: [""] })).toMatchObject({
      code: status.INVALID_ARGUMENT,
      message: "resolving commit: revision cannot be empty",
    });
    expect(await failure({ commits: ["none"] })).toMatchObject({ code: status.NOT_FOUND });
    expect(await failure({ commits: [await work.git("rev-parse", "main^{tree}")] })).toMatchObject({ code: status.NOT_FOUND });
    const both = { commits: ["main"], requests: [{ commitRequest: { commitRevision: "main" } }] };
    expect(await failure(both)).toMatchObject({ code: status.INVALID_ARGUMENT });
    expect(await failure({ commits: ["main"], diffFilters: [0] })).toMatchObject({ code: status.INVALID_ARGUMENT });
    expect(await failure({ requests: [{}] })).toMatchObject({ code: status.INVALID_ARGUMENT });
  });
});
