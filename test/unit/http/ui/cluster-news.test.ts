import { expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import type { ClusterSnapshot } from "../../../../src/http/ui/index.ts";
import { clusterEvents } from "../../../../src/http/ui/node/cluster-events.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { clusterNode } from "../../../support/http/cluster-node.ts";

const snapshot: ClusterSnapshot = { self: "a", clusterId: "c", replicas: 1, nodes: [clusterNode("a")], database: [], events: [] };

/** The ids of the parts in an event stream's text. */
function partsIn(news: IteratorResult<Uint8Array>): string[] {
  const text = Buffer.from(news.value as Uint8Array).toString();
  return [...text.matchAll(/^data: (.*)$/gm)].map(([, json = ""]) => (JSON.parse(json) as { id: string }).id);
}

test("all parts come first, then those that have changed, and in between a sign of life", async () => {
  const clock = new SimClock();
  const closing = new AbortController();
  let now = snapshot;
  const news = clusterEvents({ signal: neverAborted, closing: closing.signal }, { cluster: { read: async () => now }, clock });
  expect(partsIn(await news.next())).toEqual(["verdict", "nodes", "checks", "database", "events"]);

  const next = news.next();
  await clock.advance(3000);
  now = { ...snapshot, events: [{ atMs: 0, node: "b", what: "starts" }] };
  await clock.advance(1000);
  expect(partsIn(await next)).toEqual(["events"]);

  const silence = news.next();
  await clock.advance(16_000);
  expect(Buffer.from((await silence).value as Uint8Array).toString()).toBe(":\n\n");

  const last = news.next();
  closing.abort();
  expect((await last).done).toBe(true);
});

test("names from other nodes cannot bring markup into the page", async () => {
  const hostile = { ...snapshot, nodes: [clusterNode("<img src=x onerror=alert(1)>", { zone: "</td><script>", version: "\u202e" })] };
  const news = clusterEvents(
    { signal: neverAborted, closing: neverAborted },
    { cluster: { read: async () => hostile }, clock: new SimClock() },
  );
  const text = Buffer.from((await news.next()).value as Uint8Array).toString();
  expect(text).toContain("&lt;img src=x");
  expect(text).not.toMatch(/<img|<script|\u202e/);
  await news.return(undefined);
});
