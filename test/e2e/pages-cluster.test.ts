import { expect, test } from "vitest";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { browserSuite, TestBrowser } from "../support/http/browser.ts";
import { reserveListeners } from "../support/network/reserved-port.ts";

const { missing, required } = browserSuite("the cluster in a browser");
const testInBrowser = test.skipIf(missing !== undefined && !required);

testInBrowser("an operator sees on one node how others join, drain and fail", async () => {
  await using cluster = new ScratchCluster({ GITALY_DRAIN_LINGER: "3s" });
  const first = await cluster.start("n1");
  const url = `http://${first.facts.http}/-/cluster`;
  await using browser = await TestBrowser.open();
  const { page, check } = await browser.visit(url);
  const row = (name: string) => page.locator("#nodes tr", { hasText: name });
  await page.getByText("Single-node cluster.").waitFor();
  await check();

  const second = await cluster.start("n2");
  const third = await cluster.start("n3");
  await page.getByText("All 3 nodes see the same ring.").waitFor();
  await row(second.facts.node).getByText("33 %").waitFor();
  await check();

  const drained = second.stop("SIGTERM");
  await row(second.facts.node).getByText("draining").waitFor();
  await check();
  expect(await drained).toBe(0);
  await row(second.facts.node).getByText("left").waitFor();
  await row(third.facts.node).getByText("50 %").waitFor();

  await third.stop("SIGKILL");
  await page.getByText(`${third.facts.node} has failed.`).waitFor();
  await page
    .getByRole("listitem")
    .filter({ hasText: `${third.facts.node} has failed` })
    .waitFor();
  await check();

  await page.getByLabel("Path").fill("demo/app.git");
  await page.getByRole("button", { name: "Show owners" }).click();
  await page.getByRole("row", { name: first.facts.node }).getByText("handles writes").waitFor();
  await check();

  const small = await browser.visit(url, { width: 400, colorScheme: "dark" });
  await small.page.getByText("Updates live.").waitFor();
  expect(await small.page.evaluate("document.documentElement.scrollWidth")).toBeLessThanOrEqual(400);
  await small.check();
});

testInBrowser("the page says when its node is gone, and goes on when that is back", async () => {
  await using cluster = new ScratchCluster({ GITALY_DRAIN_LINGER: "100ms" });
  const first = await cluster.start("n1", await reserveListeners());
  await cluster.start("n2");
  await using browser = await TestBrowser.open();
  const { page, problems, check } = await browser.visit(`http://${first.facts.http}/-/cluster`);
  await page.getByText("Both nodes see the same ring.").waitFor();
  await check();
  const restarted = cluster.restart(0);
  await page.getByText("Disconnected since").waitFor();
  await restarted;
  await page.getByText("Updates live.").waitFor();
  // Chromium reports each attempt to reach the node while it was away.
  expect(problems.filter((problem) => !problem.includes("/-/events"))).toEqual([]);
});

testInBrowser("without a script, the page shows the same and a link to see it anew", async () => {
  await using cluster = new ScratchCluster();
  const first = await cluster.start("n1");
  await using browser = await TestBrowser.open();
  const { page, check } = await browser.visit(`http://${first.facts.http}/-/cluster`, { javaScriptEnabled: false });
  expect(await page.locator("#verdict").textContent()).toContain("Single-node cluster.");
  const second = await cluster.start("n2");
  await page.getByRole("link", { name: "Refresh" }).click();
  await page.locator("#nodes tr", { hasText: second.facts.node }).waitFor();
  await check();
});
