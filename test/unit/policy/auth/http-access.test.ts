import { expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../../src/base/index.ts";
import { noMetrics, silentLogger } from "../../../../src/observability/index.ts";
import { HttpAccess } from "../../../../src/policy/auth/index.ts";
import { openAccess } from "../../../support/policy/http-users.ts";
import { repositoryTokens } from "../../../support/policy/repository-tokens.ts";

test("a token that somebody gives for a user's name as well is not kept as a name", async () => {
  const tokens = repositoryTokens(["the key that signs tokens"], systemClock);
  const post = () => Promise.reject(new Error("not needed"));
  const access = await HttpAccess.open(
    { names: [], auth: { method: "token", secret: "the secret" }, secondSecret: "the next", relayKeys: [] },
    { tokens, post, clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics },
  );
  const userOf = async (user: string, password: string) => {
    const authorization = `Basic ${Buffer.from(`${user}:${password}`).toString("base64")}`;
    return (await access.admit({ headers: { authorization }, socket: {} }, { access: "read" }, neverAborted)).user;
  };
  const token = tokens.create({ repositoryId: "1", write: false, expiresAtMs: systemClock.now() + 60_000 });
  expect([await userOf("ann", "the secret"), await userOf("the secret", "the secret")]).toEqual(["ann", ""]);
  expect([await userOf("the next", "the secret"), await userOf("the secret", "the next")]).toEqual(["", ""]);
  expect([await userOf("ci", token), await userOf(token, token)]).toEqual(["token:ci", "token:"]);
});

test.each([
  ["::ffff:10.0.0.7", "10.0.0.7"],
  ["2001:db8::7", "2001:db8::7"],
])("a visitor from %s has the address %s for webhooks and the audit log", async (remoteAddress, address) => {
  const access = await openAccess([]);
  expect(await access.admit({ headers: {}, socket: { remoteAddress } }, { access: "read" }, neverAborted)).toEqual({ user: "", address });
});
