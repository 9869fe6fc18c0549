import { randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { createTreeRepo, listWithGit, rawName } from "../../support/git/tree-repo.ts";
import { type ApiClient, ApiScene } from "../../support/http/api-scene.ts";

interface Entry {
  readonly path: string;
  readonly path_base64?: string;
  readonly type: string;
  readonly mode: string;
  readonly id: string;
}

describe.each(["cluster", "standalone"] as const)("on a node of kind %s", (kind) => {
  let scene: ApiScene;
  let work: TempRepo;
  let api: ApiClient;
  const large = randomBytes(3 * 1024 * 1024);

  beforeAll(async () => {
    scene = await ApiScene.start(kind);
    work = await createTreeRepo();
    await writeFile(join(work.dir, "large.bin"), large);
    await work.commit("a/b/more.txt", "more\n", "Add more\n\nFor a reason.");
    await work.git("checkout", "-q", "-b", "feature/x");
    await work.git("mv", "run.sh", "a/run.sh");
    await work.git("add", "large.bin");
    await work.commit("large.txt", "text\n", "Move and add");
    await work.git("checkout", "-q", "main");
    await work.commit("README.md", "# Other\n");
    await work.git("tag", "-a", "-m", "First", "v1");
    api = await scene.publish(work);
  });

  afterAll(async () => {
    await scene?.[Symbol.asyncDispose]();
    await work?.[Symbol.asyncDispose]();
  });

  const asGit = (entries: unknown[]) =>
    (entries as Entry[]).map(({ path, path_base64, type, mode, id }) => ({
      ...{ mode: Number.parseInt(mode, 8), type, oid: id },
      path: Buffer.from(path_base64 ?? path, path_base64 === undefined ? "utf8" : "base64").toString("latin1"),
    }));

  test("directories and their files are those that git lists, in parts of any size", async () => {
    expect(asGit(await api.all("/tree/main"))).toEqual(await listWithGit(work, "main"));
    expect(asGit(await api.all("/tree/main?limit=2"))).toEqual(await listWithGit(work, "main"));
    expect(asGit(await api.all("/tree/feature/x/a/b"))).toEqual(await listWithGit(work, "feature/x", "a/b/"));
    expect(asGit(await api.all("/files/main?limit=3"))).toEqual(await listWithGit(work, "-r", "main"));
    expect(asGit(await api.all("/files/main/a?name=B*.TXT&limit=1")).map(({ path }) => path)).toEqual(["a/b/c/deep.txt", "a/b/more.txt"]);
  });

  test("a file is no directory, and a directory is no file", async () => {
    for (const address of ["/tree/main/README.md", "/files/main/README.md", "/raw/main/a", "/raw/main/module", "/raw/main"]) {
      expect([address, await api.ask("GET", address)]).toMatchObject([address, { status: 404, json: { error: { code: "not_found" } } }]);
    }
  });

  test("a list stays that of one commit while its branch moves", async () => {
    await api.ask("POST", "/branches", { name: "moving", target: "main" });
    const first = await api.ask("GET", "/tree/moving?limit=2");
    await api.ask("PATCH", "/branches/moving", { target: "feature/x" });
    const next = new URL(/<(.*)>/.exec(first.headers.get("link") ?? "")?.[1] ?? "", api.url);
    next.searchParams.set("limit", "1000");
    const rest = (await (await fetch(next)).json()) as unknown[];
    expect(asGit([...first.json, ...rest])).toEqual(await listWithGit(work, "main"));
  });

  test("a file comes byte for byte, whole or in part, whatever its name", async () => {
    const whole = await api.ask("GET", "/raw/feature%2Fx/large.bin");
    expect(whole.bytes.equals(large)).toBe(true);
    expect(whole.headers.get("x-content-type-options")).toBe("nosniff");
    expect(whole.headers.get("content-security-policy")).toMatch(/sandbox/);
    const part = await api.ask("GET", "/raw/feature/x/large.bin", undefined, { Range: "bytes=1500000-1500009" });
    expect([part.status, part.headers.get("content-range")]).toEqual([206, `bytes 1500000-1500009/${large.length}`]);
    expect(part.bytes.equals(large.subarray(1_500_000, 1_500_010))).toBe(true);
    const end = await api.ask("GET", "/raw/main/README.md", undefined, { Range: "bytes=-3" });
    expect([end.status, end.bytes.toString()]).toEqual([206, "er\n"]);
    expect(await api.ask("GET", "/raw/main/README.md", undefined, { Range: "bytes=90-" })).toMatchObject({ status: 416 });
    const name = encodeURIComponent(rawName).replace("%C3%A9", "%E9");
    expect((await api.ask("GET", `/raw/main/${name}`)).bytes.toString("latin1")).toBe("caf\xe9\n");
    expect(await api.ask("HEAD", "/raw/main/README.md")).toMatchObject({ status: 200, bytes: Buffer.alloc(0) });
  });

  test("what a client has already is not sent again", async () => {
    for (const address of ["/raw/main/README.md", "/tree/main", "/branches"]) {
      const etag = (await api.ask("GET", address)).headers.get("etag") ?? "";
      expect(await api.ask("GET", address, undefined, { "If-None-Match": etag })).toMatchObject({ status: 304, bytes: Buffer.alloc(0) });
      expect(await api.ask("GET", address, undefined, { "If-None-Match": '"other"' })).toMatchObject({ status: 200 });
    }
  });

  test("history is that of git", async () => {
    const ids = async (address: string) => ((await api.all(address)) as { id: string }[]).map(({ id }) => id);
    expect(await ids("/commits/feature/x?limit=1")).toEqual((await work.git("rev-list", "feature/x")).split("\n"));
    expect(await ids("/commits/main/a/b")).toEqual((await work.git("rev-list", "main", "--", "a/b")).split("\n"));
    const { json } = await api.ask("GET", "/commit/main~1");
    expect(json).toMatchObject({ id: await work.git("rev-parse", "main~1"), subject: "Add more", message: "Add more\n\nFor a reason.\n" });
    expect(json.author).toEqual({ name: "Author", email: "author@example.com", date: "2023-11-14T22:13:20+00:00" });
  });

  test("differences are those of git", async () => {
    const { bytes } = await api.ask("GET", "/diff/main...feature/x");
    expect(bytes.toString("latin1")).toBe(`${await work.git("diff", "--full-index", "main...feature/x")}\n`);
    const readme = await api.ask("GET", "/diff/main..feature%2Fx/README.md");
    expect(readme.bytes.toString()).toBe(`${await work.git("diff", "--full-index", "main..feature/x", "--", "README.md")}\n`);
    const files = (await api.all("/compare/main...feature/x?limit=1")) as { status: string; path: string; old_path?: string }[];
    expect(files.map(({ status, path, old_path }) => [status, path, old_path])).toEqual([
      ["renamed", "a/run.sh", "run.sh"],
      ["added", "large.bin", undefined],
      ["added", "large.txt", undefined],
    ]);
    const first = (await api.all("/compare/main~2?limit=2")) as { status: string }[];
    expect(first).toHaveLength((await listWithGit(work, "-r", "main~2")).length);
    expect(new Set(first.map(({ status }) => status))).toEqual(new Set(["added"]));
  });

  test("a cursor that no answer had finds nothing", async () => {
    const zeros = "0".repeat(40);
    for (const address of ["/tree/main", "/files/main", "/commits/main"]) {
      expect(await api.ask("GET", `${address}?cursor=${zeros}-0`)).toMatchObject({ status: 404 });
    }
    expect(await api.ask("GET", `/compare/main?cursor=${zeros}-${zeros}-0`)).toMatchObject({ status: 404 });
    expect(await api.ask("GET", "/tree/main?cursor=x")).toMatchObject({ status: 400 });
  });

  test("names of branches and tags can be searched", async () => {
    expect(await api.all("/branches?name=FEAT&limit=1")).toEqual([
      { name: "feature/x", target: await work.git("rev-parse", "feature/x"), is_default: false },
    ]);
    const { json } = await api.ask("GET", "/tags/v1");
    expect(json).toMatchObject({
      target: await work.git("rev-parse", "v1"),
      peeled: await work.git("rev-parse", "v1^{}"),
      message: "First\n",
    });
  });
});

test("an empty repository has empty lists, and says so of the rest", async () => {
  await using scene = await ApiScene.start("standalone");
  await using work = await TempRepo.create();
  const api = await scene.publish(work);
  expect((await api.ask("GET", "/branches")).json).toEqual([]);
  expect(await api.ask("GET", "/tree/main")).toMatchObject({ status: 404, json: { error: { code: "not_found", revision: "main" } } });
  expect(await api.ask("GET", "/compare/main...other")).toMatchObject({ status: 404 });
  const author = { name: "Ada", email: "ada@example.com" };
  const first = { branch: "main", message: "First", author, changes: [{ action: "write", path: "a", content: "1" }] };
  expect(await api.ask("POST", "/commits", first)).toMatchObject({ status: 201 });
  expect((await api.ask("GET", "/raw/main/a")).bytes.toString()).toBe("1");
});
