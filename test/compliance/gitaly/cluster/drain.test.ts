import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { type ClientRequest, request } from "node:http";
import { afterEach, beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { GitalyClient } from "../../../../src/client/index.ts";
import { readAll } from "../../../support/base/read-all.ts";
import { ServerFixture, type ServerNode } from "../../../support/server/server-fixture.ts";

let nodes: ServerFixture;
beforeEach(async () => {
  nodes = await ServerFixture.open();
});
afterEach(() => nodes[Symbol.asyncDispose]());

const clientOf = ({ server }: ServerNode) => new GitalyClient({ addresses: `grpc://${server.info.grpc}` });

/** Begins a push that goes on until the request is ended. */
async function startPush({ server }: ServerNode, client: GitalyClient): Promise<ClientRequest> {
  const repository = { storageName: "default", relativePath: "a.git" };
  await client.repository.createRepository({ repository });
  const push = request(`http://${server.info.http}/a.git/git-receive-pack`, {
    method: "POST",
    headers: { "Content-Type": "application/x-git-receive-pack-request", Expect: "100-continue" },
  });
  push.on("error", () => {});
  push.flushHeaders();
  await once(push, "continue");
  push.write("0");
  return push;
}

async function start(mode: string, env: Record<string, string> = {}): Promise<ServerNode> {
  const toml = `[[storage]]\nname = "default"\npath = "${nodes.root}/disk"`;
  if (mode === "on a plain disk") mkdirSync(`${nodes.root}/disk`);
  const node = await nodes.start("n1", {}, { env, ...(mode === "on a plain disk" ? { toml } : {}) });
  await node.server.whenReady(neverAborted);
  return node;
}

test.each(["in a cluster", "on a plain disk"])("a node %s says how far its drain is, finishes its calls and stops", async (mode) => {
  const node = await start(mode);
  await using client = clientOf(node);
  const push = await startPush(node, client);
  const answered = once(push, "response");
  const seen: [string, number][] = [];
  for await (const { node: name, step, runningCalls } of client.cluster.drain({})) {
    expect(name).toBe(node.server.info.node);
    seen.push([step, runningCalls]);
    if (step === "STEP_FINISH_CALLS") push.end("000");
  }
  expect(seen).toContainEqual(["STEP_FINISH_CALLS", 1]);
  expect(seen.at(-1)).toEqual(["STEP_DONE", 0]);
  await answered;
  await node.server.closed;
});

test("calls that do not end in time are cut off, and the drain's caller hears that the node stops", async () => {
  const node = await start("in a cluster", { GITALY_GRACEFUL_RESTART_TIMEOUT: "1s" });
  await using client = clientOf(node);
  const push = await startPush(node, client);
  const cutOff = new Promise((resolve) => push.once("close", resolve));
  await expect(readAll(client.cluster.drain({}))).rejects.toMatchObject({ message: expect.stringContaining("the node stopped") });
  await cutOff;
  await node.server.closed;
});

test("a caller that goes away does not stop the drain", async () => {
  const node = await start("in a cluster");
  await using client = clientOf(node);
  const push = await startPush(node, client);
  for await (const _ of client.cluster.drain({})) break;
  const answered = once(push, "response");
  push.end("000");
  await answered;
  await node.server.closed;
});
