import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { hash } from "bcrypt";
import { afterAll, beforeAll, expect, test } from "vitest";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { ask } from "../../support/http/http-ask.ts";
import { basic } from "../../support/policy/http-users.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

const ada = { authorization: basic("ada", "secret") };
let nodes: ServerFixture;
let work: TempRepo;
/** The port of a node that lets everybody in, and of one that asks for a password. Both have `app.git`. */
let open: number;
let guarded: number;

async function startNode(name: string, http = ""): Promise<number> {
  const storage = join(nodes.root, `${name}-storage`);
  await mkdir(storage);
  await work.git("clone", "-q", "--bare", ".", join(storage, "app.git"));
  const { server } = await nodes.start(name, {}, { toml: `[[storage]]\nname = "default"\npath = "${storage}"\n${http}` });
  await server.whenReady(new AbortController().signal);
  return Number(server.info.http.split(":").at(-1));
}

beforeAll(async () => {
  nodes = await ServerFixture.open();
  work = await TempRepo.create();
  await work.commit("hello.txt", "Hello, world\n");
  await work.commit("page.html", "<p>Hello</p>\n");
  const users = join(nodes.root, "users");
  await writeFile(users, `ada:${await hash("secret", 4)}\n`, { mode: 0o600 });
  open = await startNode("open");
  guarded = await startNode("guarded", `[http]\nauth = "basic"\npassword_file = "${users}"\n`);
});
afterAll(async () => {
  await nodes?.[Symbol.asyncDispose]();
  await work?.[Symbol.asyncDispose]();
});

test("a node that asks for passwords shows strangers nothing, and lets their browser ask", async () => {
  const challenge = { status: 401, headers: { "www-authenticate": expect.stringMatching(/^Basic /) } };
  for (const path of ["/", "/app.git/-/", "/app.git/-/raw/main/hello.txt"]) {
    expect(await ask(guarded, path), path).toMatchObject(challenge);
    expect(await ask(guarded, path, { headers: ada }), path).toMatchObject({ status: 200 });
  }
  expect((await ask(guarded, "/", { headers: ada })).body).toContain('href="/app.git/-/"');
});

test.each(["app", "other"])("bad credentials are refused whatever a search for %s would find", async (search) => {
  expect(await ask(guarded, `/?search=${search}`, { headers: { authorization: "x" } })).toMatchObject({ status: 401 });
});

test("a repository is created only by a form that the node made for this browser", async () => {
  const page = await ask(open, "/-/new");
  const cookie = String(page.headers["set-cookie"]?.[0]);
  expect(cookie).toMatch(/^gitaly-form=[0-9a-f]{32}; Path=\/; HttpOnly; SameSite=Strict$/);
  const token = /name="token" value="([0-9a-f]{32})"/.exec(page.body)?.[1] ?? "";
  const type = { "content-type": "application/x-www-form-urlencoded" };
  const create = (path: string, headers: Record<string, string>, given = token) =>
    ask(open, "/-/create", { headers: { ...type, ...headers }, body: `path=${path}&token=${given}` });
  const own = { cookie: cookie.split(";")[0] ?? "" };
  expect(await create("a.git", {})).toMatchObject({ status: 403 });
  expect(await create("a.git", own, "0".repeat(32))).toMatchObject({ status: 403 });
  expect(await create("a.git", own, "")).toMatchObject({ status: 403 });
  expect(await create("a.git", own, "\u00e9".repeat(32))).toMatchObject({ status: 403 });
  expect(await create("a.git", { ...own, origin: "http://other.example" })).toMatchObject({ status: 403 });
  expect(await create("a.git", { ...own, host: "other.example" })).toMatchObject({ status: 403 });
  expect(await ask(open, "/a.git/-/")).toMatchObject({ status: 404 });

  const created = await create("a.git", own);
  expect(created).toMatchObject({ status: 201, body: expect.stringContaining(`git push http://127.0.0.1:${open}/a.git main`) });
  expect(await create("a.git", own)).toMatchObject({ status: 409, body: expect.stringContaining("with this path already exists") });
  expect(await create("../a.git", own)).toMatchObject({ status: 409, body: expect.stringContaining("Choose another path") });
  expect((await ask(open, "/a.git/-/")).body).toContain("Nothing was pushed yet");
});

test("pages answer only to the names of the node", async () => {
  expect(await ask(open, "/app.git/-/blob/main/hello.txt", { headers: { host: "other.example" } })).toMatchObject({ status: 403 });
});

test("a raw file is never a web page, and can be had in parts", async () => {
  const whole = await ask(open, "/app.git/-/raw/main/page.html");
  expect(whole).toMatchObject({
    ...{ status: 200, body: "<p>Hello</p>\n" },
    headers: {
      "content-type": "text/plain; charset=utf-8",
      "content-security-policy": expect.stringContaining("sandbox"),
      "x-content-type-options": "nosniff",
    },
  });
  const url = "/app.git/-/raw/main/hello.txt";
  const part = await ask(open, url, { headers: { range: "bytes=7-11" } });
  expect(part).toMatchObject({ status: 206, body: "world", headers: { "content-range": "bytes 7-11/13", "content-length": "5" } });
  expect(await ask(open, url, { headers: { range: "bytes=13-" } })).toMatchObject({ status: 416 });
  const etag = String(part.headers.etag);
  expect(await ask(open, url, { headers: { range: "bytes=7-11", "if-range": etag } })).toMatchObject({ status: 206 });
  expect(await ask(open, url, { headers: { range: "bytes=7-11", "if-range": '"older"' } })).toMatchObject({ status: 200 });
  expect(await ask(open, url, { headers: { "if-none-match": etag } })).toMatchObject({
    status: 304,
    body: "",
    headers: { "content-security-policy": whole.headers["content-security-policy"] },
  });
});

test("an archive has the files of the revision", async () => {
  const { status, headers, body } = await ask(open, "/app.git/-/archive/main.tar");
  expect([status, headers["content-disposition"]]).toEqual([200, 'attachment; filename="app-main.tar"']);
  expect(body).toContain("app-main/hello.txt");
  expect(await ask(open, "/app.git/-/archive/missing.tar")).toMatchObject({ status: 404 });
});

test("what does not exist is not found, and a directory asked for as a file is shown", async () => {
  for (const path of ["tree/missing", "blob/main/missing", "blame/main/missing", "missing/main"]) {
    expect(await ask(open, `/app.git/-/${path}`), path).toMatchObject({
      status: 404,
      headers: { "content-type": "text/html; charset=utf-8" },
    });
  }
  expect(await ask(open, "/app.git/-/blob/main")).toMatchObject({ status: 302, headers: { location: "/app.git/-/tree/main" } });
  expect(await ask(open, "/app.git/-/tree/main/hello.txt")).toMatchObject({ headers: { location: "/app.git/-/blob/main/hello.txt" } });
});

test("a page is compressed for a client that takes that", async () => {
  const answer = await fetch(`http://127.0.0.1:${open}/app.git/-/blob/main/hello.txt`, { headers: { "accept-encoding": "gzip" } });
  expect(answer.headers.get("content-encoding")).toBe("gzip");
  expect(await answer.text()).toContain("Hello, world");
});
