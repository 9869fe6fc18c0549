import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { until } from "../../support/base/until.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

const get = (node: ServerNode, path: string, init: RequestInit = {}) => fetch(`http://${node.server.info.http}${path}`, init);

/** Reads server-sent events until one of them has this text. */
async function heard(reader: ReadableStreamDefaultReader<Uint8Array>, text: string): Promise<void> {
  for (let all = ""; !all.includes(text); ) {
    const { done, value } = await reader.read();
    if (done) throw new Error(`the events ended without ${text}: ${all}`);
    all += Buffer.from(value).toString();
  }
}

function readerOf({ body }: Response): ReadableStreamDefaultReader<Uint8Array> {
  if (!body) throw new Error("the response has no body");
  return body.getReader();
}

test("a page hears of a node that joins, and a drain does not wait for pages", async () => {
  await using fixture = await ServerFixture.open();
  const first = await fixture.start("n1");
  await first.server.whenReady(neverAborted);
  const events = await get(first, "/-/events");
  expect(events.headers.get("content-type")).toBe("text/event-stream");
  const reader = readerOf(events);
  await heard(reader, "Single-node cluster.");

  const second = await fixture.start("n2", { "join-addr": `http://${first.server.info.grpc}` });
  await second.server.whenReady(neverAborted);
  await heard(reader, "Both nodes see the same ring.");

  // The stream ends as a whole answer, so that browsers report no error.
  const drained = first.server.drain();
  while (!(await reader.read()).done);
  await drained;
});

test("few pages may listen at once, and they take no place from git", async () => {
  await using fixture = await ServerFixture.open();
  const node = await fixture.start("n1");
  await node.server.whenReady(neverAborted);
  const left = new AbortController();
  const listeners = await Promise.all(Array.from({ length: 64 }, () => get(node, "/-/events", { signal: left.signal })));
  expect(new Set(listeners.map(({ status }) => status))).toEqual(new Set([200]));
  const refused = await get(node, "/-/events");
  expect([refused.status, refused.headers.get("retry-after")]).toEqual([503, "10"]);
  expect(await refused.text()).toContain("too many open event streams on this node");
  expect((await get(node, "/-/cluster")).status).toBe(200);
  left.abort();
  await until("a place is free again", async () => {
    const next = await get(node, "/-/events");
    await next.body?.cancel();
    return next.status === 200;
  });
});

test("only who may read the metrics sees the cluster", async () => {
  await using fixture = await ServerFixture.open();
  const node = await fixture.start("n1", {}, { env: { GITALY_AUTH_TOKEN: "secret", GITALY_HTTP_AUTH: "token" } });
  await node.server.whenReady(neverAborted);
  const statuses = async (headers: Record<string, string>) =>
    Promise.all(
      ["/metrics", "/-/cluster", "/-/events", "/-/route?path=a.git"].map(async (path) => {
        const answer = await get(node, path, { headers });
        await answer.body?.cancel();
        return answer.status;
      }),
    );
  expect(await statuses({})).toEqual([401, 401, 401, 401]);
  expect(await statuses({ Authorization: `Basic ${btoa("admin:secret")}` })).toEqual([200, 200, 200, 200]);
});

test("a path leads to its owners, and one that cannot be a repository's is explained", async () => {
  await using fixture = await ServerFixture.open();
  const node = await fixture.start("n1");
  await node.server.whenReady(neverAborted);
  const page = await (await get(node, "/-/route?path=demo/app.git")).text();
  expect(page).toContain("Replicas: 1.");
  expect(page).toContain("handles writes");
  const wrong = await get(node, "/-/route?path=../x%3Cb%3E");
  expect(wrong.status).toBe(400);
  expect(await wrong.text()).toContain("relative path escapes root directory");
  expect((await get(node, "/missing.git/-/owners")).status).toBe(404);
});

test("a node outside of a cluster shows itself", async () => {
  await using fixture = await ServerFixture.open();
  const toml = `[[storage]]\nname = "default"\npath = ${JSON.stringify(fixture.root)}\n`;
  const node = await fixture.start("alone", {}, { toml });
  await node.server.whenReady(neverAborted);
  const page = await (await get(node, "/-/cluster")).text();
  expect(page).toContain("Standalone mode.");
  expect(page).toContain(node.server.info.node);
  expect(page).not.toContain("Repository lookup");
});
