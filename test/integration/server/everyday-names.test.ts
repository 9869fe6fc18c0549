import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { awkwardRepo } from "../../support/git/awkward-repo.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { ApiClient } from "../../support/http/api-scene.ts";
import { crawl, linksOf, linkTo } from "../../support/http/crawl.ts";
import { type PagesNode, startPagesNode } from "../../support/http/pages-node.ts";

const author = { name: "Ada", email: "ada@example.com" };
let work: TempRepo;
beforeAll(async () => {
  work = await awkwardRepo();
});
afterAll(() => work?.[Symbol.asyncDispose]());

describe.each(["object store", "plain disk"] as const)("on the %s", (kind) => {
  let node: PagesNode;
  let pages: string;
  let api: ApiClient;
  /** A repository with one ordinary branch. */
  let plain: ApiClient;
  const text = async (url: string) => await (await fetch(new URL(url, pages))).text();
  beforeAll(async () => {
    node = await startPagesNode(kind);
    pages = await node.push(work, "group/app.git");
    api = new ApiClient(`${node.url}/group/app.git`);
    await using other = await TempRepo.create();
    await other.commit("a", "a");
    await node.push(other, "plain.git");
    plain = new ApiClient(`${node.url}/plain.git`);
  });
  afterAll(() => node?.[Symbol.asyncDispose]());

  test("no page has a dead link", async () => {
    // One page of each kind has its links followed. The other revisions have the same files.
    const followed =
      /\/-\/(?:$|branches|tags|changes|tree\/main(?:\/info[^?]*)?$|blob\/main\/(?:caf|info\/lfs|module)[^?]*$|commits\/main$|commit\/\w+$|tree\/refs\/tags\/4\.2$|compare\/main\.\.\.4\.2$)/;
    const { pages: seen, problems } = await crawl(node.url, pages, (url) => !followed.test(url));
    expect(problems).toEqual([]);
    expect([...seen.keys()]).toEqual(expect.arrayContaining([`${pages}raw/main/info/lfs/locks`, `${pages}blob/main/module`]));
    expect(seen.get(`${pages}blob/main/caf%E9.git`)).toContain("café.git");
  });

  test("nor does a page of a repository whose default branch is missing", async () => {
    await using other = await TempRepo.create();
    await other.commit("a", "a");
    await other.git("tag", "v1");
    await other.git("update-ref", "-d", "refs/heads/main");
    const start = await node.push(other, "unborn.git");
    const { pages: seen, problems } = await crawl(node.url, start, (url) => !url.startsWith(start));
    expect(problems).toEqual([]);
    expect(seen.get(start)).toContain("<code>main</code> does not exist");
  });

  test("the links and downloads of a tag have the tag's files, although a branch has the same name", async () => {
    const tags = await text("tags");
    const row = tags.split("<tr>").find((one) => one.includes(">4.2<")) ?? "";
    expect(await text(linkTo(await text(linkTo(row, "4.2")), "4.2.tar.gz").replace(/\.gz$/, ""))).not.toContain("README.md");
    const download = await fetch(new URL(linkTo(row, "tar.gz"), pages));
    expect(download.headers.get("content-disposition")).toBe('attachment; filename="app-4.2.tar.gz"');
    const tar = gunzipSync(await download.arrayBuffer()).toString();
    expect([tar.includes("app-4.2/which"), tar.includes("README.md")]).toEqual([true, false]);
  });

  test("each entry of the revision menu leads to its own ref", async () => {
    const [branches = "", tags = ""] = (await text("blob/main/which")).split("<h2>Branches</h2>")[1]?.split("<h2>Tags</h2>") ?? [];
    const contents = (menu: string) =>
      Promise.all(linksOf(menu.split("</section>")[0] ?? "").map((url) => text(url.replace("/-/blob/", "/-/raw/"))));
    expect(await contents(branches)).toEqual(Array(7).fill("branch"));
    expect(await contents(tags)).toEqual(["tag", "tag"]);
  });

  test("a path below a branch is not taken for a tag, nor a commit id for a branch", async () => {
    expect(linksOf(await text("tree/info"))).toContain("/group/app.git/-/blob/refs/heads/info/which");
    const old = await work.git("rev-parse", "refs/tags/4.2");
    expect([await text(`raw/${old}/which`), await text(`api/raw/${old}/which`)]).toEqual(["tag", "tag"]);
    // With a suffix, a name means the same ref as without.
    expect((await api.ask("GET", "/commit/4.2~1")).json.id).toBe(old);
  });

  test.each(["HEAD", "@", "FETCH_HEAD", "-x", "refs/heads/other", "refs/tags/v1", "heads/main", "a".repeat(40), "a..b", "a.lock", ""])(
    "the API creates no branch or tag named %j",
    async (name) => {
      const commit = { branch: name, parent: "main", message: "m", author, changes: [{ action: "write", path: "b", content: "" }] };
      const responses = [
        await plain.ask("POST", "/branches", { name, target: "main" }),
        await plain.ask("POST", "/tags", { name, target: "main" }),
        await plain.ask("POST", "/commits", commit),
      ];
      expect(responses.map(({ status }) => status)).toEqual([400, 400, 400]);
    },
  );

  test("the API accepts JSON with a BOM, and names that only resemble git's own", async () => {
    for (const name of ["head", "tags/1.0", "x-", "abcdef12"]) {
      expect(await plain.ask("POST", "/branches", `\ufeff${JSON.stringify({ name, target: "main" })}`)).toMatchObject({ status: 201 });
    }
  });

  test.each(["/group/app", "/group/app/", "/group/app.git/", "//group/app.git", "/group//app", "/group/app.git//"])(
    "git and browsers find the repository at %s",
    async (path) => {
      expect(await work.git("ls-remote", node.url + path, "refs/tags/4.2")).toContain("refs/tags/4.2");
      expect(await text(node.url + path)).toContain('id="user-content-start"');
    },
  );

  test("the go command is told the repository of an import path", async () => {
    const { host } = new URL(node.url);
    const tag = (root: string) => `<meta name="go-import" content="${host}/${root} git ${node.url}/group/app.git">`;
    for (const path of ["group/app", "group/app/v2/pkg"]) expect(await text(`/${path}?go-get=1`)).toContain(tag("group/app"));
    expect(await text("/group/app.git/pkg?go-get=1")).toContain(tag("group/app.git"));
    for (const path of ["group", "group/other.git"]) expect((await fetch(`${node.url}/${path}?go-get=1`)).status).toBe(404);
  });
});
