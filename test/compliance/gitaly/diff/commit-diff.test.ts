import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { filesOfProcesses } from "../../../support/base/process-files.ts";
import { until } from "../../../support/base/until.ts";
import { type ChangedRepo, createChangedRepo, oddName, patchesOf } from "../../../support/git/changed-repo.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.DiffService/CommitDiff";

onEachKindOfNode((node) => {
  let changed: ChangedRepo;
  let request: { repository: RepositoryMessage; leftCommitId: string; rightCommitId: string };
  beforeAll(async () => {
    changed = await createChangedRepo();
    request = { repository: await node.publish(changed.work), leftCommitId: changed.left, rightCommitId: changed.right };
  });
  afterAll(() => changed[Symbol.asyncDispose]());

  /** The files of a response, each with its whole patch. */
  const files = async (options: object = {}): Promise<Message[]> => {
    const all: Message[] = [];
    let open = false;
    for (const message of await node.messages(method, { ...request, ...options })) {
      if (open) all.at(-1).patch += message.rawPatchData.toString("latin1");
      else all.push({ ...message, path: message.toPath.toString("latin1"), patch: message.rawPatchData.toString("latin1") });
      open = !message.endOfPatch;
    }
    return all;
  };
  const stock = (...args: string[]) => patchesOf(changed.work, ...args, changed.left, changed.right);

  test("all kinds of changes, as git shows them", async () => {
    const received = await files();
    expect(received.map(({ patch }) => patch)).toEqual(await stock());
    const raw = (await changed.work.git("diff", "--raw", "--no-abbrev", "-z", changed.left, changed.right)).split("\0");
    const shown = received.filter(({ path, fromId }) => path !== "link" || !/^0+$/.test(fromId));
    expect(shown.map(({ oldMode, fromId }) => `${oldMode.toString(8).padStart(6, "0")} ${fromId}`)).toEqual(
      raw.filter((part) => part.startsWith(":")).map((line) => line.replace(/^:(\d+) \d+ (\w+) .*$/s, "$1 $2")),
    );
    const byPath = new Map(received.map((file) => [file.path, file]));
    expect(byPath.get(oddName.toString("latin1"))).toMatchObject({ linesAdded: 2, linesRemoved: 1 });
    expect(byPath.get("dir/new b name.txt")).toMatchObject({ fromPath: Buffer.from("dir/old name.txt"), patch: "" });
    expect(byPath.get("binary")).toMatchObject({ binary: true, patch: "Binary files a/binary and b/binary differ\n" });
    expect(byPath.get("script")).toMatchObject({ oldMode: 0o100644, newMode: 0o100755, patch: "" });
    expect(byPath.get("module")).toMatchObject({ newMode: 0o160000, toId: changed.left });
    const link = received.filter(({ path }) => path === "link");
    expect(link.map(({ oldMode, newMode }) => [oldMode, newMode])).toEqual([
      [0o100644, 0],
      [0, 0o120000],
    ]);
  });

  test("files that differ only in ignored white space come last, without a patch", async () => {
    const all = await files({ whitespaceChanges: "WHITESPACE_CHANGES_IGNORE" });
    expect(all.map(({ path }) => path)).toHaveLength((await files()).length);
    expect(all.at(-1)).toMatchObject({ path: "spaces.txt", patch: "", linesAdded: 1 });
    expect(all.slice(0, -1).map(({ patch }) => patch)).toEqual(await stock("-b"));
  });

  test("changed words, chosen paths, and a difference from the empty tree", async () => {
    const paths = [Buffer.from("changed.txt"), oddName];
    const words = await patchesOf(changed.work, "--word-diff=porcelain", changed.left, changed.right, "--", "changed.txt", "caf*");
    expect((await files({ diffMode: "WORDDIFF", paths })).map(({ patch }) => patch)).toEqual(words);
    expect(words).toHaveLength(2);
    const emptyTree = await changed.work.git("hash-object", "-t", "tree", "/dev/null");
    const first = await files({ leftCommitId: emptyTree, rightCommitId: changed.left });
    expect(first.map(({ path }) => path).sort()).toEqual(
      (await changed.work.git("ls-tree", "-r", "-z", "--name-only", changed.left)).split("\0").filter(Boolean).sort(),
    );
  });

  test("limits leave out patches, and end the response", async () => {
    const most = { enforceLimits: true, maxFiles: 100, maxLines: 1000, maxBytes: 100_000, maxPatchBytes: 100_000 };
    const all = await files();
    expect((await files(most)).map(({ patch }) => patch)).toEqual(all.map(({ patch }) => patch));
    const few = await files({ ...most, maxFiles: 3 });
    expect(few).toHaveLength(4);
    expect(few[3]).toMatchObject({ overflowMarker: true, path: "" });
    const everyPath = await files({ ...most, maxFiles: 3, collectAllPaths: true });
    expect(everyPath.map(({ path }) => path)).toEqual(all.map(({ path }) => path));
    expect(everyPath.slice(3).every(({ overflowMarker, patch }) => overflowMarker && patch === "")).toBe(true);
    const sized = await files({ ...most, maxPatchBytes: 40, maxPatchBytesForFileExtension: { ".txt": 10_000 } });
    expect(sized.filter(({ tooLarge }) => tooLarge).map(({ path }) => path)).toEqual(["binary", "link", "link", "module"]);
    const safe = await files({ collapseDiffs: true, safeMaxFiles: 1, safeMaxLines: 1000, safeMaxBytes: 100_000 });
    expect(safe.filter(({ patch }) => patch !== "")).toHaveLength(1);
    expect(safe.find(({ path }) => path === "changed.txt")).toMatchObject({ collapsed: true, linesAdded: 2, linesRemoved: 2 });
  });

  test("SHA-256, with a large patch in many messages", async () => {
    await using work = await TempRepo.create({ objectFormat: "sha256" });
    const left = await work.commit("large", "one\n");
    const right = await work.commit("large", `${"x".repeat(400_000)}\ntwo\n`);
    const large = { repository: await node.publish(work), leftCommitId: left, rightCommitId: right };
    expect(await node.messages(method, large)).toHaveLength(4);
    const [file] = await files(large);
    expect(file.toId).toBe(await work.git("rev-parse", "HEAD:large"));
    expect([file.patch]).toEqual(await patchesOf(work, left, right));
  });

  test("errors", async () => {
    const failure = (fields: object) => node.failure(method, { ...request, ...fields });
    expect(await failure({ leftCommitId: "" })).toMatchObject({ code: status.INVALID_ARGUMENT, message: "empty LeftCommitId" });
    expect(await failure({ rightCommitId: "" })).toMatchObject({ code: status.INVALID_ARGUMENT, message: "empty RightCommitId" });
    expect(await failure({ leftCommitId: "--output=/tmp/x" })).toMatchObject({ code: status.INVALID_ARGUMENT });
    expect(await failure({ leftCommitId: "1".repeat(40) })).toMatchObject({ code: status.FAILED_PRECONDITION });
    expect(await failure({ repository: await node.create() })).toMatchObject({ code: status.FAILED_PRECONDITION });
    expect(await failure({ repository: { storageName: "default", relativePath: "none.git" } })).toMatchObject({ code: status.NOT_FOUND });
  });

  test("a cancelled call leaves no child, and a push during a call changes nothing", async () => {
    await using work = await TempRepo.create();
    const left = await work.commit("a", "1\n");
    const right = await work.commit("a", `${"x".repeat(9999)}\n`.repeat(1600));
    const repository = await node.publish(work);
    // The child reads attributes from the default branch, whose commit is in its environment.
    const isRunning = () => filesOfProcesses("environ").includes(right);
    const cancel = await node.hold("gitaly.DiffService/RawDiff", { repository, leftCommitId: left, rightCommitId: "main" });
    expect(isRunning()).toBe(true);
    await work.commit("a", "3\n");
    await work.git("push", "-q", "--mirror", node.urlOf(repository));
    expect(isRunning()).toBe(true);
    cancel();
    await until("the child has ended", () => !isRunning());
  });
});
