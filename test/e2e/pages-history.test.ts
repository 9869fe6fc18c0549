import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { pageUrl } from "../../src/http/ui/layout/page-url.ts";
import { TempRepo } from "../support/git/temp-repo.ts";
import { browserSuite, TestBrowser } from "../support/http/browser.ts";
import { createHostileHistory, type HostileHistory, hostileBranches } from "../support/http/hostile-history.ts";
import { type PagesNode, startPagesNode } from "../support/http/pages-node.ts";

const { missing, required } = browserSuite("the history of a repository in a browser");
const testInBrowser = test.skipIf(missing !== undefined && !required);

testInBrowser.each([true, false])("somebody pushes and reads what changed (with scripts: %s)", async (javaScriptEnabled) => {
  await using node = await startPagesNode();
  await using browser = await TestBrowser.open();
  await using work = await TempRepo.create();
  await work.commit("greeting.txt", "Hello world\nsame\n", "Greet the world");
  await work.git("checkout", "-q", "-b", "feature/moon");
  await work.commit("greeting.txt", "Hello moon\nsame\n", "Greet the moon\n\nIt is lonely.");
  const { page, check } = await browser.visit(await node.push(work, "demo/app.git"), { javaScriptEnabled });

  await page.getByRole("link", { name: "Branches" }).click();
  await page.getByRole("row", { name: "feature/moon" }).getByRole("link", { name: "1 ahead" }).click();
  await expect(page.getByRole("heading", { name: "1 commit" }).textContent()).resolves.toBe("1 commit");
  await check();
  await page.getByRole("link", { name: "Greet the moon" }).click();
  await expect(page.locator(".message").textContent()).resolves.toBe("It is lonely.");
  await expect(page.locator("tr.removed").textContent()).resolves.toBe("Hello world");
  await expect(page.locator("tr.added mark").textContent()).resolves.toBe("moon");
  await check();
  await page.getByRole("link", { name: "Side by side" }).click();
  await expect(page.locator("td.added").textContent()).resolves.toBe("Hello moon");
  await check();
  await page.getByRole("link", { name: "Changes" }).click();
  await page.getByRole("row", { name: "feature/moon" }).getByRole("link").first().click();
  await page.getByRole("link", { name: "History" }).click();
  await expect(page.locator(".commits .subject").allTextContents()).resolves.toEqual(["Greet the moon", "Greet the world"]);
  await check();
});

describe("a hostile history", () => {
  let node: PagesNode;
  let browser: TestBrowser;
  let history: HostileHistory;
  let pages: string;
  beforeAll(async () => {
    if (missing !== undefined) return;
    [node, browser, history] = await Promise.all([startPagesNode(), TestBrowser.open(), createHostileHistory()]);
    pages = await node.push(history.work, "odd.git");
  });
  afterAll(async () => {
    for (const part of [browser, node, history]) await part?.[Symbol.asyncDispose]();
  });

  /** Opens a page and returns what it shows. Nothing in it may run or load anything. */
  const look = async (path: string) => {
    const { page, problems } = await browser.visit(new URL(path, pages).href);
    expect(await page.evaluate("window.hacked")).toBeUndefined();
    expect(problems).toEqual([]);
    const text = await page.textContent("main");
    await page.context().close();
    return text;
  };

  testInBrowser.each([
    ["markup", "", "</pre><script>window.hacked=1</script>"],
    ["control", "", "[U+2066]hidden[U+2069]"],
    ["merge", "", "61 parents"],
    ["long", "", "The message is truncated."],
    ["files", "", "500 changed files"],
    ["wide", "", "Large diff"],
    ["wide", "/wide", "View the diff as plain text"],
  ] as const)("the commit %s%s is text", async (name, path, text) => {
    expect(await look(`commit/${history.commits[name]}${path}`)).toContain(text);
  });

  testInBrowser.each(hostileBranches)("the branch %j has its commits and can be compared", async (name) => {
    const repository = { storageName: "default", relativePath: "odd.git", id: undefined };
    expect(await look(pageUrl(repository, "commits", name))).toContain("[U+202E][U+001B][31mred[U+0007]");
    expect(await look(pageUrl(repository, "compare", `files...${name}`))).toContain("1 commit");
  });

  testInBrowser("branches and tags are listed by their names", async () => {
    expect(await look("branches")).toContain("x/<script>window.hacked=1</script>");
    expect(await look("tags")).toContain("control");
  });
});
