import type { RequestListener } from "node:http";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { HttpAccess } from "../../../src/policy/auth/index.ts";
import { DrivenClock } from "../../support/base/driven-clock.ts";
import { runGit } from "../../support/git/stock-git.ts";
import { ask } from "../../support/http/http-ask.ts";
import { startGateway } from "../../support/http/start-gateway.ts";
import { listenHttp } from "../../support/http/stub-http.ts";
import { accessDeps, basic } from "../../support/policy/http-users.ts";
import { EchoSmartHttp } from "../../support/repository/echo-smart-http.ts";

const allow = '{"version":1,"result":"allow"}';
const clock = new DrivenClock();
/** What the webhook does now. */
let hook: RequestListener = () => {};
let server: Awaited<ReturnType<typeof listenHttp>>;
let gateway: Awaited<ReturnType<typeof startGateway>>;

beforeAll(async () => {
  server = await listenHttp((request, response) => hook(request, response));
  const auth = { method: "webhook", url: `${server.url}/ask`, secret: undefined, timeoutMs: 2000, graceMs: 3_600_000 } as const;
  const access = await HttpAccess.open({ names: [], auth, relayKeys: [] }, accessDeps(clock));
  gateway = await startGateway(new EchoSmartHttp(), {}, { access });
});
afterAll(async () => {
  await gateway?.destroy();
  await clock[Symbol.asyncDispose]();
  await server?.[Symbol.asyncDispose]();
});

const headers = { authorization: basic("ada", "x") };
const refs = (service: string) => `/a.git/info/refs?service=${service}`;

test.each<[string, RequestListener]>([
  ["hangs", () => {}],
  ["sends a byte now and then", (_request, response) => void setInterval(() => response.write(" "), 100).unref()],
  [
    "sends a gigabyte",
    (_request, response) => {
      const piece = Buffer.alloc(1_000_000, " ");
      const more = () => {
        while (!response.destroyed && response.write(piece));
      };
      response.on("drain", more);
      more();
    },
  ],
  ["leads elsewhere", (request, response) => void response.writeHead(request.url === "/ask" ? 307 : 200, { Location: "/yes" }).end(allow)],
  ["sends a page", (_request, response) => void response.end("<html>Welcome</html>")],
  ["is down", (request) => void request.socket.destroy()],
])("if the webhook %s, a push is refused within the deadline, and who was let in before goes on fetching", async (what, broken) => {
  hook = (_request, response) => void response.end(allow);
  // Each has an own password, so that nothing is left of earlier answers.
  const person = { authorization: basic("ada", what) };
  expect(await ask(gateway.port, refs("git-upload-pack"), { headers: person })).toMatchObject({ status: 200 });
  hook = broken;
  // By now, the webhook would be asked again.
  clock.stepMs = 500;
  await clock.pass(15_000);
  clock.stepMs = 10;
  const url = `http://ada:${encodeURIComponent(what)}@127.0.0.1:${gateway.port}/a.git`;
  const { code, stderr } = await runGit(["push", url, "HEAD:refs/heads/x"]);
  expect([code, stderr]).toEqual([128, expect.stringContaining("remote: the server cannot check who may push here; try again later")]);
  expect(await ask(gateway.port, refs("git-upload-pack"), { headers: person })).toMatchObject({ status: 200 });
  expect(await ask(gateway.port, refs("git-upload-pack"), { headers })).toMatchObject({ status: 503, headers: { "retry-after": "10" } });
});

test("metrics and git-lfs ask the webhook as well", async () => {
  const asked: unknown[] = [];
  hook = (request, response) => {
    void text(request).then((question) => {
      asked.push(JSON.parse(question));
      response.end(allow);
    });
  };
  expect(await ask(gateway.port, "/metrics", { headers })).toMatchObject({ status: 200 });
  await ask(gateway.port, "/b.git/info/lfs/locks", { headers });
  const person = { version: 1, access: "read", user: "ada", password: "x", address: "127.0.0.1" };
  expect(asked).toEqual([person, { ...person, storage: "default", repository: "b.git" }]);
});
