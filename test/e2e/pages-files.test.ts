import { expect, test } from "vitest";
import { until } from "../support/base/until.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { runGit } from "../support/git/stock-git.ts";
import { TempRepo } from "../support/git/temp-repo.ts";
import { browserSuite, TestBrowser } from "../support/http/browser.ts";
import { startPagesNode } from "../support/http/pages-node.ts";

const { missing, required } = browserSuite("files in a browser");
const testInBrowser = test.skipIf(missing !== undefined && !required);

testInBrowser(
  "somebody with an empty node creates a repository, pushes with the command that the page shows, and reads a file",
  async () => {
    await using cluster = new ScratchCluster();
    const { facts } = await cluster.start("n1");
    await until("the list of repositories is there", async () => (await fetch(`http://${facts.http}/`)).ok, 60_000);
    await using browser = await TestBrowser.open();
    const { page, check } = await browser.visit(`http://${facts.http}/`);
    await expect(page.textContent("h1")).resolves.toBe("No repositories yet");
    await check();
    await page.getByRole("button", { name: "Create" }).click();
    await page.getByRole("heading", { name: "Created demo/app.git" }).waitFor();
    await check();
    const [, command = ""] = await page.locator(".command code").allTextContents();
    await page.getByRole("link", { name: "Open the repository" }).click();
    await page.getByRole("heading", { name: "Nothing was pushed yet" }).waitFor();
    await check();

    await using work = await TempRepo.create();
    await work.commit("README.md", "# Greetings\n\nRead [the source](hello.ts#L2).\n");
    await work.commit("hello.ts", 'export const hello = "world";\n// The second line.\n', "Say hello");
    const [program, ...args] = command.split(" ");
    expect(program).toBe("git");
    expect(await runGit(args, { cwd: work.dir })).toMatchObject({ code: 0 });

    await page.reload();
    await page.getByRole("heading", { name: "Greetings" }).waitFor();
    await expect(page.getByRole("row", { name: "hello.ts" }).textContent()).resolves.toContain("Say hello");
    await page.getByText("Clone", { exact: true }).click();
    await check();
    await page.getByRole("link", { name: "the source" }).click();
    await page.locator("pre.source").waitFor();
    await expect(page.locator("pre.source").textContent()).resolves.toContain('export const hello = "world";');
    await expect(page.locator(".chosen").textContent()).resolves.toBe("2");
    await check();
    await page.getByRole("link", { name: "Blame" }).click();
    await page.locator(".origin").first().waitFor();
    await expect(page.locator(".origin").first().textContent()).resolves.toContain("Say hello");
    await check();

    // Everything is there without a script, too.
    const plain = await browser.visit(`http://${facts.http}/`, { javaScriptEnabled: false });
    await plain.page.getByRole("link", { name: "demo/app.git" }).click();
    await plain.page.getByRole("link", { name: "hello.ts" }).click();
    await expect(plain.page.locator("pre.source").textContent()).resolves.toContain("The second line.");
    await work.git("push", "-q", `http://${facts.http}/demo/app.git`, "main:refs/tags/v1");
    for (const [path, text] of Object.entries({ "blame/main/hello.ts": "Say hello", tags: "v1", owners: facts.node })) {
      await plain.page.goto(`http://${facts.http}/demo/app.git/-/${path}`);
      await expect(plain.page.textContent("main")).resolves.toContain(text);
    }

    // The keyboard alone is enough: the first link skips to the content, where the form begins.
    await plain.page.goto(`http://${facts.http}/-/new`);
    for (const key of ["Tab", "Enter", "Tab", ..."typed.git", "Enter"]) await plain.page.keyboard.press(key);
    await plain.page.getByRole("heading", { name: "Created typed.git" }).waitFor();
    await plain.check();
  },
);

testInBrowser("a link from another site finds a README's heading, and task lists and footnotes are accessible", async () => {
  await using node = await startPagesNode("plain disk");
  await using work = await TempRepo.create();
  await work.commit("README.md", `# Plan\n\n- [x] Done[^1]\n- [ ] Open\n\n${"Text\n\n".repeat(100)}## Größe\n\n[^1]: A note\n`);
  const url = await node.push(work, "app.git");
  await using browser = await TestBrowser.open();
  const { page, check } = await browser.visit(`${url}#Größe`);
  expect((await page.getByRole("heading", { name: "Größe" }).boundingBox())?.y).toBeLessThan(900);
  await check();
});
