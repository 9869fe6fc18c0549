import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { pageUrl } from "../../src/http/ui/layout/page-url.ts";
import { importFiles } from "../support/git/import-files.ts";
import { browserSuite, TestBrowser } from "../support/http/browser.ts";
import { hostileFiles } from "../support/http/hostile-files.ts";
import { ServerFixture } from "../support/server/server-fixture.ts";

const { missing, required } = browserSuite("hostile files in a browser");
const testInBrowser = test.skipIf(missing !== undefined && !required);

let nodes: ServerFixture;
let browser: TestBrowser;
let url: string;

beforeAll(async () => {
  if (missing !== undefined) return;
  nodes = await ServerFixture.open();
  browser = await TestBrowser.open();
  const storage = join(nodes.root, "storage");
  await mkdir(storage);
  const { server } = await nodes.start("node", {}, { toml: `[[storage]]\nname = "default"\npath = "${storage}"\n` });
  url = `http://${server.info.http}`;
  for (const [name, { files }] of Object.entries(hostileFiles)) await importFiles(join(storage, `${name}.git`), files());
});
afterAll(async () => {
  await browser?.[Symbol.asyncDispose]();
  await nodes?.[Symbol.asyncDispose]();
});

testInBrowser.each(Object.entries(hostileFiles))("nothing runs and nothing hangs: %s", async (name, { shows, opened }) => {
  const repository = { storageName: "default", relativePath: `${name}.git` };
  await using watched = await browser.visit(url + pageUrl(repository));
  const { page, problems } = watched;
  await expect(page.textContent("main")).resolves.toContain(shows);
  for (const path of opened) {
    for (const kind of ["blob", "blame"]) {
      await page.goto(url + pageUrl(repository, kind, "main", path));
      await expect(page.locator("h1.trail").count()).resolves.toBe(1);
    }
    const raw = await fetch(url + pageUrl(repository, "raw", "main", path));
    expect(raw.status).toBe(200);
    expect(raw.headers.get("content-security-policy")).toMatch(/default-src 'none';.* sandbox;/);
    expect(raw.headers.get("content-type")).toMatch(/^(?:text\/plain; charset=utf-8|application\/octet-stream|image\/svg\+xml)$/);
    await raw.body?.cancel();
  }
  // A document may name an image that does not exist.
  expect(problems.filter((problem) => !/status of 404 .*\/-\/raw\//.test(problem))).toEqual([]);
});

testInBrowser("a browser that opens an image itself runs nothing of it", async () => {
  const repository = { storageName: "default", relativePath: "script in images.git" };
  await using image = await browser.visit(url + pageUrl(repository, "raw", "main", "a.svg"));
  expect(image.problems.filter((problem) => problem.startsWith("dialog"))).toEqual([]);
  expect(image.problems.join()).toContain("sandbox");
});
