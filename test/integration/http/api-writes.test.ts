import { chmod, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { type ApiClient, ApiScene } from "../../support/http/api-scene.ts";

const author = { name: "Ada", email: "ada@example.com", date: "2026-03-01T09:30:00+01:00" };

describe.each(["cluster", "standalone"] as const)("on a node of kind %s", (kind) => {
  let scene: ApiScene;
  let work: TempRepo;
  let api: ApiClient;

  beforeAll(async () => {
    scene = await ApiScene.start(kind);
    work = await TempRepo.create();
    await writeFile(join(work.dir, "run.sh"), "true\n");
    await chmod(join(work.dir, "run.sh"), 0o755);
    await work.commit("run.sh", "true\n");
    await mkdir(join(work.dir, "dir"));
    await work.commit("dir/old.txt", "old\n");
    await work.commit("gone.txt", "gone\n");
    api = await scene.publish(work);
    await work.git("remote", "add", "node", api.url);
  });

  afterAll(async () => {
    await scene?.[Symbol.asyncDispose]();
    await work?.[Symbol.asyncDispose]();
  });

  test("a commit has exactly the changes of its request", async () => {
    const changes = [
      { action: "write", path: "run.sh", content: "false\n" },
      { action: "write", path_base64: Buffer.from("new/\xe9", "latin1").toString("base64"), content_base64: "/wA=", executable: true },
      { action: "move", from: "dir/old.txt", path: "dir/new.txt" },
      { action: "delete", path: "gone.txt" },
      { action: "chmod", path: "dir/new.txt", executable: true },
    ];
    const parent = await work.git("rev-parse", "main");
    const answer = await api.ask("POST", "/commits", { branch: "main", parent, message: "Change much", author, changes });
    expect(answer).toMatchObject({ status: 201, json: { branch: "main" } });
    await work.git("fetch", "-q", "node", "main");
    expect(await work.git("rev-parse", "FETCH_HEAD")).toBe(answer.json.id);
    expect(
      await work.git("-c", "core.quotePath=true", "show", "--format=%P %an %ae %ai%n%B", "--summary", "--name-status", "FETCH_HEAD"),
    ).toBe(
      [`${parent} Ada ada@example.com 2026-03-01 09:30:00 +0100`, "Change much", "", "", "D\tdir/old.txt", ""].slice(0, 4).join("\n") +
        ["", "R100\tdir/old.txt\tdir/new.txt", "D\tgone.txt", 'A\t"new/\\351"', "M\trun.sh"].join("\n"),
    );
    expect(await work.git("ls-tree", "-r", "--format=%(objectmode)", "FETCH_HEAD")).toBe("100755\n100755\n100755");
    expect(await work.git("fsck", "--strict")).toBe("");
    const stale = await api.ask("POST", "/commits", { branch: "main", parent, message: "Too late", author, changes: [] });
    expect(stale).toMatchObject({ status: 409, json: { error: { code: "conflict", parent: answer.json.id } } });
  });

  test("a commit that only deletes a nested file changes every tree above it", async () => {
    const commit = (parent: string | undefined, changes: object[]) =>
      api.ask("POST", "/commits", { branch: "nested", parent, message: "Nested", author, changes });
    await commit(
      "main",
      ["x/y/a", "x/y/b"].map((path) => ({ action: "write", path, content: path })),
    );
    expect(await commit(undefined, [{ action: "delete", path: "x/y/a" }])).toMatchObject({ status: 201 });
    await work.git("fetch", "-q", "node", "nested");
    expect(await work.git("ls-tree", "-r", "--name-only", "FETCH_HEAD", "x")).toBe("x/y/b");
  });

  test("of two commits on the same parent, one is made", async () => {
    await api.ask("POST", "/branches", { name: "race", target: "main" });
    const { target: parent } = (await api.ask("GET", "/branches/race")).json;
    const write = (content: string) =>
      api.ask("POST", "/commits", { branch: "race", parent, message: "Race", author, changes: [{ action: "write", path: "r", content }] });
    const answers = await Promise.all(["1", "2", "3", "4"].map(write));
    expect(answers.map(({ status }) => status).sort()).toEqual([201, 409, 409, 409]);
    const won = answers.findIndex(({ status }) => status === 201);
    expect((await api.ask("GET", "/raw/race/r")).bytes.toString()).toBe(String(won + 1));
  });

  test("a merge is that of git, and conflicts name their files", async () => {
    const commit = (branch: string, parent: string | undefined, path: string, content: string) =>
      api.ask("POST", "/commits", { branch, parent, message: `Change ${path}`, author, changes: [{ action: "write", path, content }] });
    await commit("left", "main", "both", "1\n");
    await commit("right", "left", "r", "r\n");
    await commit("left", undefined, "l", "l\n");
    const { target: tip } = (await api.ask("GET", "/branches/left")).json;
    const stale = await api.ask("POST", "/merges", { branch: "left", parent: "left~1", source: "right", author });
    expect(stale).toMatchObject({ status: 409, json: { error: { code: "conflict", parent: tip } } });
    const merged = await api.ask("POST", "/merges", { branch: "left", parent: tip, source: "right", author });
    expect(merged).toMatchObject({ status: 201 });
    expect(await api.ask("POST", "/merges", { branch: "left", source: "right", author })).toMatchObject({ status: 200, json: merged.json });
    await work.git("fetch", "-q", "node", "left", "right");
    await work.git("checkout", "-q", "--detach", `${merged.json.id}^1`);
    await work.git("merge", "-q", "--no-ff", "-m", "By git", `${merged.json.id}^2`);
    expect(await work.git("rev-parse", "HEAD^{tree}")).toBe(await work.git("rev-parse", `${merged.json.id}^{tree}`));
    await commit("left", undefined, "both", "left\n");
    await commit("right", undefined, "both", "right\n");
    const refused = await api.ask("POST", "/merges", { branch: "left", source: "right", author });
    expect(refused).toMatchObject({ status: 409, json: { error: { code: "conflict", files: [{ path: "both" }] } } });
  });

  test("branches and tags can be created, moved and deleted", async () => {
    const [main, before] = (await api.ask("GET", "/commits/main?limit=2")).json.map(({ id }: { id: string }) => id);
    const made = await api.ask("POST", "/branches", { name: "a/b", target: "main" });
    expect(made).toMatchObject({ status: 201, json: { name: "a/b", target: main, is_default: false } });
    expect((await fetch(new URL(made.headers.get("location") ?? "", api.url))).status).toBe(200);
    expect(await api.ask("POST", "/branches", { name: "a/b", target: "main" })).toMatchObject({ status: 409 });
    expect(await api.ask("PATCH", "/branches/a/b", { target: "main~1", expected_target: before })).toMatchObject({ status: 409 });
    expect(await api.ask("PATCH", "/branches/a%2Fb", { target: "main~1", expected_target: main })).toMatchObject({
      json: { target: before },
    });
    expect(await api.ask("DELETE", `/branches/a/b?expected_target=${main}`)).toMatchObject({ status: 409 });
    expect(await api.ask("DELETE", "/branches/a/b")).toMatchObject({ status: 200, json: { target: before } });
    expect(await api.ask("DELETE", "/branches/a/b")).toMatchObject({ status: 404 });
    expect(await api.ask("DELETE", "/branches/main")).toMatchObject({ status: 409 });
    await api.ask("POST", "/tags", { name: "v1", target: "main", message: "First", author });
    await work.git("fetch", "-q", "node", "tag", "v1");
    expect(await work.git("for-each-ref", "--format=%(taggername) %(subject) %(*objectname)", "refs/tags/v1")).toBe(`Ada First ${main}`);
    expect(await api.ask("DELETE", "/tags/v1")).toMatchObject({ status: 200, json: { name: "v1" } });
  });

  test("a request that is not right changes nothing and learns why", async () => {
    const before = (await api.ask("GET", "/branches")).json;
    const commit = { branch: "main", message: "No", author, changes: [{ action: "delete", path: "none" }] };
    const failures = [
      [{ ...commit }, 404, /no file/],
      [{ ...commit, changes: [{ action: "write", path: "../x", content: "" }] }, 400, /out of the repository/],
      [{ ...commit, changes: [{ action: "write", path: ".git/config", content: "" }] }, 400, /path/],
      [{ ...commit, changes: [{ action: "write", path: "dir", content: "" }] }, 409, /directory/],
      [{ ...commit, changes: [{ action: "write", path: "x" }] }, 400, /content: is required/],
      [{ ...commit, message: undefined, message_base64: "Cg==".repeat(30_000) }, 400, /message_base64/],
      [{ ...commit, author: undefined }, 400, /author/],
      [{ ...commit, branch: "none" }, 404, /`parent`/],
      ["{", 400, /JSON/],
    ] as const;
    for (const [body, status, message] of failures) {
      const answer = await api.ask("POST", "/commits", body);
      expect(answer).toMatchObject({ status, json: { error: { message: expect.stringMatching(message) } } });
    }
    expect((await api.ask("GET", "/branches")).json).toEqual(before);
  });
});
