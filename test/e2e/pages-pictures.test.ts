import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { runGit } from "../support/git/stock-git.ts";
import { browserSuite, TestBrowser, type WatchedPage } from "../support/http/browser.ts";
import { makeShownHistory } from "../support/http/shown-history.ts";
import { gitaly } from "../support/server/gitaly-process.ts";

const { missing, required } = browserSuite("the pictures in the documentation");
const testInBrowser = test.skipIf(missing !== undefined && !required);

const folder = join(packageRoot, "docs", "pictures");
/** What each picture showed when it was taken, as far as that does not change with the time and the machine. */
const facts = join(packageRoot, "test", "e2e", "golden", "pictures.json");

const pictures = [
  { name: "files", address: "/demo/tide.git", options: {} },
  { name: "commits", address: "/demo/tide.git/-/commits/main", options: { colorScheme: "dark" } },
  { name: "commit", address: "/demo/tide.git/-/commit/COMMIT", options: {} },
  { name: "cluster", address: "/-/cluster", options: { colorScheme: "dark" } },
] as const;

testInBrowser("the pictures in the documentation show the pages as they are", async () => {
  await using cluster = new ScratchCluster();
  const first = await cluster.start("n1");
  await cluster.start("n2");
  await cluster.start("n3");
  await cluster.settled();
  const source = join(cluster.root, "source");
  const commit = await makeShownHistory(source);
  expect(await gitaly(["repo", "create", "demo/tide.git", "--addr", `http://${first.facts.grpc}`])).toMatchObject({ code: 0 });
  expect(await runGit(["-C", source, "push", cluster.url(first, "demo/tide.git"), "--all"])).toMatchObject({ code: 0 });

  await using browser = await TestBrowser.open();
  const shown: Record<string, readonly string[]> = {};
  for (const { name, address, options } of pictures) {
    // Each owner serves the pages, but a redirect to another one would count as a request to another site.
    const owner = address.startsWith("/-/") ? first : ((await cluster.owner("demo/tide.git", first)) ?? first);
    await using shownPage = await browser.visit(`http://${owner.facts.http}${address.replace("COMMIT", commit)}`, options);
    await shownPage.check();
    shown[name] = await partsOf(shownPage);
    if (process.env["UPDATE_REFERENCE"] !== "1") continue;
    mkdirSync(folder, { recursive: true });
    await shownPage.page.screenshot({ path: join(folder, `${name}.png`), scale: "css" });
  }
  if (process.env["UPDATE_REFERENCE"] === "1") writeFileSync(facts, `${JSON.stringify(shown, null, 2)}\n`);
  // UPDATE_REFERENCE=1 takes the pictures anew.
  expect(shown).toEqual(JSON.parse(readFileSync(facts, "utf8")));
});

/** The headings, columns, tabs and buttons of a page. */
async function partsOf({ page }: WatchedPage): Promise<string[]> {
  const texts = await page.locator("h1, h2, th[scope=col], nav a, button:visible, summary").allInnerTexts();
  return [...new Set(texts.map((text) => text.replace(/\s+/g, " ").trim()))].filter((text) => text !== "");
}
