import { expect, test } from "vitest";
import { neverAborted, systemRandom } from "../../../../src/base/index.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import type { AuthRequest } from "../../../../src/policy/auth/http-authenticator.ts";
import type { HttpPostResponse } from "../../../../src/policy/auth/http-client.ts";
import { Webhook, type WebhookOptions } from "../../../../src/policy/auth/http-webhook.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

const repository = { storageName: "default", relativePath: "a.git" };
const reads: AuthRequest = { access: "read", repository, credentials: { user: "ada", password: "x" }, address: "10.0.0.1" };
const pushes: AuthRequest = { ...reads, access: "write" };

/** A webhook whose answer the test sets. It is asked with the time, which the signature contains. */
function scene(options: Partial<WebhookOptions> = {}) {
  const clock = new SimClock();
  const asked: { readonly body: unknown; readonly headers: unknown }[] = [];
  const hook = {
    answer: async (): Promise<HttpPostResponse> => ({ status: 200, body: '{"version":1,"result":"allow"}' }),
    says: (answer: object) => {
      hook.answer = async () => ({ status: 200, body: JSON.stringify({ version: 1, ...answer }) });
    },
  };
  const webhook = new Webhook(
    { url: "http://hook", secret: undefined, timeoutMs: 5000, graceMs: 0, ...options },
    {
      ...{ clock, random: systemRandom, logger: silentLogger },
      post: (_url, body, headers, signal) => {
        asked.push({ body: JSON.parse(body), headers });
        return Promise.race([
          hook.answer(),
          new Promise<never>((_, reject) => signal.addEventListener("abort", () => reject(signal.reason))),
        ]);
      },
    },
  );
  return { clock, asked, hook, admit: (question: AuthRequest, signal = neverAborted) => webhook.admit(question, signal) };
}

test("a yes counts for ten seconds, for the same person, repository, access and address", async () => {
  const { admit, asked, clock } = scene({ secret: "s" });
  expect(await Promise.all([admit(reads), admit(reads)])).toEqual([{ user: "ada" }, { user: "ada" }]);
  await clock.advance(9999);
  await admit(reads);
  expect(asked).toEqual([
    {
      body: { version: 1, access: "read", storage: "default", repository: "a.git", user: "ada", password: "x", address: "10.0.0.1" },
      // As `openssl dgst -sha256 -hmac s` prints it.
      headers: { "Gitaly-Signature": "t=1700000000,v1=9f485ee9b34ce5a14a2c147819bfaf504911e0f3716168409dfa4b1adc9a58e8" },
    },
  ]);
  const others = [pushes, { ...reads, address: "10.0.0.2" }, { ...reads, repository: { ...repository, relativePath: "b.git" } }];
  for (const other of [...others, { ...reads, credentials: { user: "ada", password: "y" } }]) await admit(other);
  expect(asked).toHaveLength(5);
  await clock.advance(1);
  await admit(reads);
  expect(asked).toHaveLength(6);
});

test.each<[object, AuthRequest, object]>([
  [{ result: "refuse", message: "ask\nthe team" }, pushes, { code: "permission_denied", message: "ask the team" }],
  [{ result: "refuse" }, pushes, { code: "permission_denied", message: "you may not do this" }],
  [{ result: "authenticate" }, pushes, { code: "unauthenticated", message: "wrong user or password" }],
  // Git asks for a password only if it is told to.
  [
    { result: "refuse", message: "not for all" },
    { ...reads, credentials: undefined },
    { code: "unauthenticated", message: "not for all" },
  ],
])("the answer %j refuses the request", async (answer, question, error) => {
  const { admit, hook, asked } = scene();
  hook.says(answer);
  await expect(admit(question)).rejects.toMatchObject(error);
  // A person who got the right now need not wait.
  hook.says({ result: "allow", user: "Ada Lovelace", max_push_bytes: 5 });
  expect(await admit(question)).toEqual({ user: "Ada Lovelace", maxPackBytes: 5 });
  expect(asked).toHaveLength(2);
});

test.each<[string, HttpPostResponse]>([
  ["a redirect", { status: 302, body: "" }],
  ["HTML", { status: 200, body: "<html>" }],
  ["another version", { status: 200, body: '{"version":2,"result":"allow"}' }],
  ["another result", { status: 200, body: '{"version":1,"result":"yes"}' }],
  ["a limit that is none", { status: 200, body: '{"version":1,"result":"allow","max_push_bytes":"5"}' }],
  ["an allow with a wrong status", { status: 500, body: '{"version":1,"result":"allow"}' }],
])("%s is no permission", async (_what, answer) => {
  const { admit, hook } = scene({ graceMs: 60_000 });
  hook.answer = async () => answer;
  await expect(admit(reads)).rejects.toMatchObject({ code: "node_unavailable", retryAfterMs: 10_000 });
});

test("while the webhook is silent, nobody waits longer than the deadline, and only those it let read lately go on reading", async () => {
  const { admit, hook, clock, asked } = scene({ graceMs: 60_000 });
  await admit(reads);
  await admit(pushes);
  await clock.advance(15_000);
  hook.answer = () => new Promise(() => {});
  const asking = Promise.allSettled([admit(reads), admit(pushes), admit({ ...reads, address: "10.0.0.2" })]);
  await clock.advance(5000);
  const refused = { status: "rejected", reason: expect.objectContaining({ code: "node_unavailable" }) };
  expect(await asking).toEqual([{ status: "fulfilled", value: { user: "ada" } }, refused, refused]);
  // The rest of the clone does not wait again.
  expect(await admit(reads)).toEqual({ user: "ada" });
  expect(asked).toHaveLength(5);
  await clock.advance(40_000);
  const late = admit(reads).catch((error: unknown) => error);
  await clock.advance(5000);
  expect(await late).toMatchObject({ code: "node_unavailable" });
});

test("a no ends what the webhook allowed before", async () => {
  const { admit, hook, clock } = scene({ graceMs: 3_600_000 });
  await admit(reads);
  await clock.advance(10_000);
  hook.says({ result: "refuse" });
  await expect(admit(reads)).rejects.toMatchObject({ code: "permission_denied" });
  hook.answer = async () => ({ status: 500, body: "" });
  await expect(admit(reads)).rejects.toMatchObject({ code: "node_unavailable" });
});

test("after ten wrong passwords a minute, the webhook is not asked any more", async () => {
  const { admit, hook, asked, clock } = scene();
  hook.says({ result: "authenticate" });
  const guess = (n: number) => admit({ ...reads, credentials: { user: "ada", password: `guess ${n}` } });
  for (let n = 0; n < 10; n++) await expect(guess(n)).rejects.toMatchObject({ code: "unauthenticated" });
  await expect(guess(10)).rejects.toMatchObject({ code: "limit_exceeded", retryAfterMs: 60_000 });
  expect(asked).toHaveLength(10);
  await clock.advance(60_000);
  await expect(guess(11)).rejects.toMatchObject({ code: "unauthenticated" });
});

test("a password for many repositories at once is one attempt", async () => {
  const { admit, hook, asked } = scene();
  const all = (password: string) =>
    Promise.allSettled(
      Array.from({ length: 60 }, (_, n) =>
        admit({ ...reads, credentials: { user: "ada", password }, repository: { ...repository, relativePath: `${n}.git` } }),
      ),
    );
  hook.says({ result: "authenticate" });
  for (let n = 0; n < 9; n++) await all(`guess ${n}`);
  hook.says({ result: "allow" });
  expect(new Set((await all("x")).map(({ status }) => status))).toEqual(new Set(["fulfilled"]));
  hook.says({ result: "authenticate" });
  await all("guess 9");
  await expect(admit({ ...reads, credentials: { user: "ada", password: "guess 10" } })).rejects.toMatchObject({ code: "limit_exceeded" });
  expect(asked).toHaveLength(11 * 60);
});

test("who was let in goes on while somebody at the same address guesses", async () => {
  const { admit, hook, clock } = scene();
  await admit(reads);
  await clock.advance(10_000);
  hook.says({ result: "authenticate" });
  for (let n = 0; n < 10; n++) await admit({ ...reads, credentials: { user: "ada", password: `guess ${n}` } }).catch(() => {});
  hook.says({ result: "allow" });
  expect(await admit(reads)).toEqual({ user: "ada" });
  await expect(admit({ ...reads, credentials: { user: "ada", password: "y" } })).rejects.toMatchObject({ code: "limit_exceeded" });
});
