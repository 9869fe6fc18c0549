import { expect, test } from "vitest";
import { systemClock } from "../../../../src/base/index.ts";
import { noMetrics } from "../../../../src/observability/index.ts";
import { createGrpcAccess } from "../../../../src/policy/auth/grpc-access.ts";
import { checkGrpcToken, grpcToken } from "../../../../src/policy/auth/grpc-token.ts";

const secret = "foo";
const seconds = 1_535_671_615;
const nowMs = seconds * 1000;
// Gitaly's own package makes and accepts this token for this secret and time.
const ofGitaly = "Bearer v2.3346cb25ecdb928defd368e7390522a86764bbdf1e8b21aaef27c4c23ec9c899.1535671615";

test("a token is the one that Gitaly makes", () => {
  expect(grpcToken(secret, nowMs)).toBe(ofGitaly);
  expect(grpcToken(secret, nowMs + 999)).toBe(ofGitaly);
  expect(grpcToken(secret, nowMs + 1000)).not.toBe(ofGitaly);
});

test.each([
  [-30_001, "token's validity window is in future"],
  [-30_000, undefined],
  [0, undefined],
  [30_000, undefined],
  [30_001, "token has expired"],
])("%i ms after it was made, a token is judged so: %s", (ageMs, reason) => {
  expect(checkGrpcToken(ofGitaly, secret, nowMs + ageMs)).toMatchObject(
    reason === undefined ? { kind: "right" } : { kind: "wrong", reason },
  );
});

const [, signature = ""] = ofGitaly.split(".");

test.each([
  [undefined],
  [""],
  ["Bearer "],
  ["Bearer foo"],
  ["Basic Zm9vOmJhcg=="],
  [ofGitaly.replace("Bearer ", "")],
  [`Bearer v2.${signature}`],
  [`Bearer v2.${signature.slice(1)}.${seconds}`],
  [`Bearer v2.${signature.replace("3", "x")}.${seconds}`],
])("%j is no token", (authorization) => {
  expect(checkGrpcToken(authorization, secret, nowMs)).toEqual({ kind: "missing" });
});

test.each([
  [`Bearer v1.${signature}.${seconds}`, { version: "other", reason: "invalid token version" }],
  [`Bearer v2.${signature}.${seconds + 1}`, { version: "v2", reason: "wrong hmac signature" }],
  [`Bearer v2.${signature.slice(2)}.${seconds}`, { version: "v2", reason: "wrong hmac signature" }],
  [`Bearer v2..${seconds}`, { version: "v2", reason: "wrong hmac signature" }],
  [grpcToken("bar", nowMs), { version: "v2", reason: "wrong hmac signature" }],
  // Signed with the secret, by a program that takes another message for the time.
  ["Bearer v2.853b37220629dde1d066f408e8d47addb142b9b3caf1cd46e5493a1b3704ea0b.now", { version: "v2", reason: "cannot parse timestamp" }],
])("%s is wrong", (authorization, verdict) => {
  expect(checkGrpcToken(authorization, secret, nowMs)).toEqual({ kind: "wrong", ...verdict });
});

test("the scheme and the signature may be in upper case", () => {
  expect(checkGrpcToken(`BEARER v2.${signature.toUpperCase()}.${seconds}`, secret, nowMs)).toEqual({ kind: "right" });
});

test("a secret with a BOM or blanks verifies with and without them, but never as the empty secret", () => {
  const kindOf = (signer: string, own: string) => checkGrpcToken(grpcToken(signer, nowMs), own, nowMs).kind;
  expect([kindOf("\uFEFFa b ", "\uFEFFa b "), kindOf("a b", "\uFEFFa b ")]).toEqual(["right", "right"]);
  expect([kindOf("ab", "a b "), kindOf("a ", "a"), kindOf("", " ")]).toEqual(["wrong", "wrong", "wrong"]);
});

test("a relayed call is signed with the caller's form of the secret", () => {
  const access = createGrpcAccess(
    { token: "a ", transitioning: false },
    { clock: { ...systemClock, now: () => nowMs }, metrics: noMetrics },
  );
  for (const form of ["a ", "a"]) expect(access.tokenToRelay(grpcToken(form, 0))).toBe(grpcToken(form, nowMs));
});

test("a call with the second token is relayed with the first, and expires like any other", () => {
  const deps = { clock: { ...systemClock, now: () => nowMs }, metrics: noMetrics };
  const access = createGrpcAccess({ token: "new", secondToken: "old", transitioning: false }, deps);
  expect(access.tokenToRelay(grpcToken("old", nowMs))).toBe(grpcToken("new", nowMs));
  expect(access.refusalOf(grpcToken("old", nowMs - 31_000))?.message).toBe("permission denied: token has expired");
});
