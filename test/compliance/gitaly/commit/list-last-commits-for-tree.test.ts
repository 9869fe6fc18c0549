import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { writeCommit } from "../../../support/git/history-repo.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/ListLastCommitsForTree";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());
  const list = async (request: object): Promise<[string, string][]> =>
    (await node.messages(method, { revision: "main", limit: 100, ...request })).flatMap(({ commits }) =>
      commits.map(({ pathBytes, commit }: Message) => [pathBytes.toString("latin1"), commit.id]),
    );

  test("each entry of a directory, directories first, with its last commit as git log finds it", async () => {
    const { work, repository, commits } = await history.get();
    for (const [path, names] of [
      ["", ["dir", "new name.txt"]],
      ["dir/", ["dir/a", "dir/b"]],
      ["dir", ["dir"]],
    ] as const) {
      const expected = await Promise.all(names.map(async (name) => [name, await work.git("log", "-1", "--format=%H", "main", "--", name)]));
      expect(await list({ repository, path: Buffer.from(path) })).toEqual(expected);
    }
    expect(await list({ repository, path: Buffer.from("dir/"), offset: 1 })).toEqual([["dir/b", commits.side]]);
    expect(await list({ repository, path: Buffer.from("/"), limit: 1 })).toEqual([["dir", commits.merge]]);
    for (const none of [{ path: Buffer.from("none/") }, { offset: 9 }, { limit: 0 }])
      expect(await list({ repository, ...none })).toEqual([]);
  });

  test("entries that changed long ago, beside branches and with clocks that were wrong", async () => {
    await using work = await TempRepo.create();
    const write = (name: string, content: string) => writeFile(join(work.dir, name), content);
    await mkdir(join(work.dir, "d"));
    const old = Array.from({ length: 8 }, (_, at) => `old${at}`);
    for (const name of [...old, "new", "d/x"]) await write(name, "0");
    let tip = await writeCommit(work, { message: "0", minute: 0 });
    const tips = [tip];
    for (let at = 1; at <= 120; at++) {
      await write(at % 20 === 0 ? `old${at / 20}` : at % 7 === 0 ? "d/x" : "new", String(at));
      // Every tenth commit joins an older one, whose content it gives up.
      const parents = at % 10 === 0 ? [tip, tips[at - 5] as string] : [tip];
      tip = await writeCommit(work, { message: String(at), minute: at % 13 === 0 ? 5 : at, parents });
      tips.push(tip);
    }
    await work.git("update-ref", "refs/heads/main", tip);
    const repository = await node.publish(work);
    const names = ["d", "new", ...old];
    const expected = await Promise.all(names.map(async (name) => [name, await work.git("log", "-1", "--format=%H", tip, "--", name)]));
    expect(await list({ repository })).toEqual(expected);
    expect(new Set(expected.map(([, oid]) => oid)).size).toBe(9);
  });

  test("of two commits that changed an entry alike, the one in the first parent's history counts", async () => {
    await using work = await TempRepo.create();
    const write = (name: string, content: string) => writeFile(join(work.dir, name), content);
    await write("twin", "0");
    const first = await writeCommit(work, { message: "First", minute: 0 });
    await write("twin", "1");
    const left = await writeCommit(work, { message: "Left", minute: 1, parents: [first] });
    await write("other", "1");
    const right = await writeCommit(work, { message: "Right", minute: 2, parents: [first] });
    const merge = await writeCommit(work, { message: "Merge", minute: 3, parents: [left, right] });
    await work.git("update-ref", "refs/heads/main", merge);
    expect(await work.git("log", "-1", "--format=%H", "main", "--", "twin")).toBe(left);
    expect(await list({ repository: await node.publish(work) })).toEqual([
      ["other", right],
      ["twin", left],
    ]);
  });

  test("names that are not UTF-8, and one that looks like magic", async () => {
    await using work = await TempRepo.create();
    await writeFile(join(work.dir, ":wq"), "magic");
    const magic = await writeCommit(work, { message: "Magic", minute: 0 });
    await writeFile(Buffer.concat([Buffer.from(`${work.dir}/`), Buffer.from([0xe9])]), "odd");
    const odd = await writeCommit(work, { message: "Odd", minute: 1, parents: [magic] });
    await work.git("update-ref", "refs/heads/main", odd);
    const repository = await node.publish(work);
    const path = Buffer.from(":wq");
    expect(await list({ repository, path, globalOptions: { literalPathspecs: true } })).toEqual([[":wq", magic]]);
    expect(await list({ repository, path })).toEqual([]);
    expect(await list({ repository })).toEqual([
      [":wq", magic],
      ["\xe9", odd],
    ]);
  });

  test("errors", async () => {
    const { repository } = await history.get();
    const invalid = { code: status.INVALID_ARGUMENT };
    for (const bad of [{ revision: "" }, { revision: "-x" }, { offset: -1 }, { limit: -1 }, { path: Buffer.from("../x") }]) {
      expect(await node.failure(method, { repository, revision: "main", ...bad })).toMatchObject(invalid);
    }
    expect(await node.failure(method, { repository, revision: "none" })).toMatchObject({ code: status.INTERNAL });
  });
});
