import { createHmac } from "node:crypto";
import { readdir, rename, rm, symlink, writeFile } from "node:fs/promises";
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../src/base/index.ts";
import { readAll } from "../../support/base/read-all.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { pusher } from "../../support/hooks/hook-scenes.ts";
import { listenHttp } from "../../support/http/stub-http.ts";
import { repositoryScenes } from "../../support/repository/repository-scenes.ts";
import { type StandaloneNode, startStandaloneNode } from "../../support/repository/standalone-node.ts";

const zero = "0".repeat(40);
const secret = "what only the webhook knows";

interface Call {
  readonly moment: string;
  readonly refs: readonly { readonly name: string; readonly old: string; readonly new: string }[];
  readonly [field: string]: unknown;
}

let dir: Awaited<ReturnType<typeof tempDir>>;
let hook: Awaited<ReturnType<typeof listenHttp>>;
let node: StandaloneNode;
let calls: { readonly body: Call; readonly text: string; readonly headers: IncomingHttpHeaders }[] = [];
let answer: (call: Call, response: ServerResponse) => void;
const say = (response: ServerResponse, verdict: object) => response.end(JSON.stringify({ version: 1, result: "allow", ...verdict }));

let skippedMs = 0;
const clock = { ...systemClock, now: () => systemClock.now() + skippedMs };

const start = (timeoutMs = 20_000) => {
  const urls = { "pre-receive": `${hook.url}/ask`, update: `${hook.url}/ask`, "post-receive": `${hook.url}/tell` };
  return startStandaloneNode(dir.path, { clock, caller: pusher, hooks: { timeoutMs, webhooks: { urls, secret } } });
};

beforeAll(async () => {
  dir = await tempDir();
  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const text = Buffer.concat(await readAll<Buffer>(request)).toString();
    const body = JSON.parse(text) as Call;
    calls.push({ body, text, headers: request.headers });
    answer(body, response);
  };
  hook = await listenHttp((request, response) => void serve(request, response));
  node = await start();
});

beforeEach(() => {
  calls = [];
  answer = (_call, response) => say(response, {});
});

afterAll(async () => {
  await node[Symbol.asyncDispose]();
  await hook[Symbol.asyncDispose]();
  await dir[Symbol.asyncDispose]();
});

const { scene, refsOf } = repositoryScenes(() => ({ ...node, lists: true }));

test("webhooks are asked before refs move and told afterwards, and what they say is shown", async () => {
  answer = ({ moment }, response) => say(response, { message: `${moment} is fine` });
  await using s = await scene();
  const oid = await s.work.commit("a.txt", "one\n");
  const beforeSeconds = Math.floor(clock.now() / 1000);
  const { stderr } = await s.work.tryGit("push", "-q", "-o", "quick", "origin", "main");
  const afterSeconds = Math.ceil(clock.now() / 1000);
  expect(stderr.match(/\S+ is fine/g)).toEqual(["pre-receive is fine", "update is fine", "post-receive is fine"]);
  const refs = [{ name: "refs/heads/main", old: zero, new: oid }];
  const facts = { version: 1, storage: "default", repository: s.path, user: "ann", refs };
  expect(calls.map(({ body }) => body)).toEqual([
    { ...facts, moment: "pre-receive", push_options: ["quick"] },
    { ...facts, moment: "update", push_options: ["quick"] },
    { ...facts, moment: "post-receive", push_options: ["quick"] },
  ]);
  for (const { text, headers } of calls) {
    const [, seconds, digest] = /^t=(\d+),v1=([0-9a-f]{64})$/.exec(String(headers["gitaly-signature"])) ?? [];
    expect(digest).toBe(createHmac("sha256", secret).update(`${seconds}.${text}`).digest("hex"));
    expect(Number(seconds)).toBeGreaterThanOrEqual(beforeSeconds);
    expect(Number(seconds)).toBeLessThanOrEqual(afterSeconds);
  }
});

test("a webhook refuses a push, or one of its refs, and says why", async () => {
  answer = ({ moment, refs }, response) => {
    const isClosed = refs.some(({ name }) => name.endsWith(`/${moment}`));
    say(response, isClosed ? { result: "refuse", message: `closed by ${moment}` } : {});
  };
  await using s = await scene();
  await s.work.commit("a.txt", "one\n");
  const all = await s.work.tryGit("push", "-q", "origin", "main", "main:pre-receive");
  expect(all.stderr).toMatch(/remote: closed by pre-receive.*main -> main \(pre-receive hook declined\)/s);
  expect(await refsOf(s.name)).toEqual({});
  const one = await s.work.tryGit("push", "-q", "origin", "main", "main:update");
  expect(one.stderr).toMatch(/remote: closed by update.*main -> update \(hook declined\)/s);
  expect(Object.keys(await refsOf(s.name))).toEqual(["refs/heads/main"]);
  expect(calls.at(-1)?.body.refs.map(({ name }) => name)).toEqual(["refs/heads/main"]);
});

const failures: Readonly<Record<string, (response: ServerResponse) => void>> = {
  "answers with an error": (response) => response.writeHead(500).end("{}"),
  "answers with something else": (response) => response.end('{"version":1,"result":"perhaps"}'),
  "sends more and more": (response) => {
    const more = () => {
      while (!response.destroyed && response.write(Buffer.alloc(65_536, " ")));
    };
    response.on("drain", more);
    more();
  },
  "cuts the connection": (response) => response.destroy(),
};

test.each(Object.keys(failures))("a push is refused if the webhook %s", async (how) => {
  answer = (_call, response) => failures[how]?.(response);
  await using s = await scene();
  await s.work.commit("a.txt", "one\n");
  const { code, stderr } = await s.work.tryGit("push", "-q", "origin", "main");
  expect([code, stderr]).toEqual([1, expect.stringContaining("main -> main (the server's hooks did not respond)")]);
  expect(await refsOf(s.name)).toEqual({});
});

test("a push is refused in time if the webhook hangs", async () => {
  answer = () => {};
  await node[Symbol.asyncDispose]();
  node = await start(300);
  await using s = await scene();
  await s.work.commit("a.txt", "one\n");
  const { stderr } = await s.work.tryGit("push", "-q", "origin", "main");
  expect(stderr).toContain("main -> main (the server's hooks timed out)");
  await node[Symbol.asyncDispose]();
  node = await start();
});

/** Stops the node for ten minutes. */
async function stopForAWhile(): Promise<void> {
  await node[Symbol.asyncDispose]();
  skippedMs += 600_000;
}

test("a webhook that could not hear of a push is told again", async () => {
  answer = ({ moment }, response) => (moment === "post-receive" ? response.writeHead(503).end() : say(response, {}));
  await using s = await scene();
  const oid = await s.work.commit("a.txt", "one\n");
  expect((await s.work.tryGit("push", "-q", "origin", "main")).code).toBe(0);
  await stopForAWhile();
  calls = [];
  answer = (_call, response) => say(response, {});
  node = await start();
  await node.tasks.idle();
  expect(calls[0]?.body).toMatchObject({ moment: "post-receive", repository: s.path, user: "ann", refs: [{ new: oid }] });
});

test.each<[string, (response: ServerResponse) => void]>([
  ["no body", (response) => response.writeHead(204).end()],
  ["a large page", (response) => response.writeHead(201).end("x".repeat(1_000_000))],
  ["a body that never ends", (response) => response.writeHead(202).write("building")],
  ["a broken body", (response) => response.writeHead(200, { "content-length": 9 }).write("x", () => response.destroy())],
])("a 2xx with %s is a delivery of post-receive", async (_, respond) => {
  answer = ({ moment }, response) => (moment === "post-receive" ? respond(response) : say(response, {}));
  await node[Symbol.asyncDispose]();
  // A push that waited for the body would exceed the test's time limit.
  node = await start(3_600_000);
  await using s = await scene();
  await s.work.commit("a.txt", "one\n");
  await s.work.git("push", "-q", "origin", "main");
  expect(calls.at(-1)?.body.moment).toBe("post-receive");
  await node.tasks.idle();
  expect(await readdir(join(node.root, "+gitaly", "notices"))).toEqual([]);
});

test("a push that cannot be noted for a webhook, on a full disk for example, moves no ref and says so", async () => {
  await using s = await scene();
  await s.work.commit("a.txt", "one\n");
  const notices = join(node.root, "+gitaly", "notices");
  await rename(notices, `${notices}.away`);
  await writeFile(notices, "");
  const { stderr } = await s.work.tryGit("push", "-q", "origin", "main");
  await rm(notices);
  await rename(`${notices}.away`, notices);
  expect(stderr).toContain("no ref has moved; push again");
  expect(await refsOf(s.name)).toEqual({});
});

test("scripts that cannot be listed keep a webhook from hearing neither of that repository's pushes nor of others", async () => {
  answer = ({ moment }, response) => (moment === "post-receive" ? response.writeHead(503).end() : say(response, {}));
  await using damaged = await scene();
  await using sound = await scene();
  for (const [{ work }, pushes] of [
    [damaged, 6],
    [sound, 1],
  ] as const) {
    await work.commit("a.txt", "one\n");
    for (let i = 0; i < pushes; i++) await work.git("push", "-q", "origin", `main:${i}`);
  }
  const hooks = join(node.root, damaged.path, "custom_hooks");
  await symlink(hooks, hooks);
  await stopForAWhile();
  calls = [];
  answer = (_call, response) => say(response, {});
  node = await start();
  await node.tasks.idle();
  expect(calls.map(({ body }) => body["repository"]).sort()).toEqual([...Array(6).fill(damaged.path), sound.path].sort());
});

test("a push that names a symbolic ref and its target shows each once, and the target's rejection stops both", async () => {
  await using s = await scene();
  await s.work.commit("a.txt", "one\n");
  await s.work.git("push", "-q", "origin", "main");
  await node.repositories.setSymbolicRef(s.name, "refs/heads/master", "refs/heads/main", neverAborted);
  const before = await refsOf(s.name);
  await s.work.commit("a.txt", "two\n");
  answer = ({ moment, refs }, response) =>
    say(response, moment === "update" && refs[0]?.name === "refs/heads/main" ? { result: "refuse" } : {});
  for (const refspecs of [["main:master"], ["main:master", "main"]]) {
    calls = [];
    expect((await s.work.tryGit("push", "origin", ...refspecs)).stderr).toMatch(/\[remote rejected\] main -> master/);
    expect(calls[0]?.body.refs.map(({ name }) => name).sort()).toEqual(["refs/heads/main", "refs/heads/master"]);
    expect(await refsOf(s.name)).toEqual(before);
  }
});
