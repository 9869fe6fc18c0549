import { expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { repositoryTokens } from "../../../support/policy/repository-tokens.ts";

const clock = new SimClock();
const grant = { repositoryId: "0123456789abcdef0123456789abcdef", write: false, expiresAtMs: clock.now() + 60_000 };
const invalid = { code: "unauthenticated" };

test("every node with the key reads a token, until its end and a minute more", async () => {
  const clock = new SimClock();
  const token = repositoryTokens(["k1"], clock).create(grant);
  const other = repositoryTokens(["k2", "k1"], clock);
  expect(other.read(token)).toEqual(grant);
  // It can stand in a URL as it is.
  expect(encodeURIComponent(token)).toBe(token);
  await clock.advance(120_000);
  expect(other.read(token)).toEqual(grant);
  await clock.advance(1);
  expect(() => other.read(token)).toThrow(expect.objectContaining({ ...invalid, message: "this token has expired" }));
});

test("the first key signs, and a token ends with its key", () => {
  const token = repositoryTokens(["new", "old"], clock).create(grant);
  expect(repositoryTokens(["new"], clock).read(token)).toEqual(grant);
  expect(() => repositoryTokens(["old"], clock).read(token)).toThrow(expect.objectContaining(invalid));
  expect(() => repositoryTokens([], clock).read(token)).toThrow(expect.objectContaining(invalid));
  expect(() => repositoryTokens([], clock).create(grant)).toThrow("http.token_keys");
});

test("any other password is none of its business", () => {
  const tokens = repositoryTokens(["k1"], clock);
  for (const password of ["", "x", "gitaly-token", "gitaly-token-2.r.1.x"]) expect(tokens.read(password)).toBeUndefined();
});

test("a token in which any character is changed is invalid", () => {
  const tokens = repositoryTokens(["k1"], clock);
  const token = tokens.create(grant);
  for (let at = "gitaly-token-1.".length; at < token.length; at++) {
    for (const character of ["A", "w", "9", "."]) {
      const changed = `${token.slice(0, at)}${character}${token.slice(at + 1)}`;
      if (changed !== token) expect(() => tokens.read(changed)).toThrow(expect.objectContaining(invalid));
    }
  }
});

test("a revocation ends one token, and not another with the same grant", async () => {
  const tokens = repositoryTokens(["k1"], clock);
  const [revoked, kept] = [tokens.create(grant), tokens.create(grant)];
  expect(await tokens.revoke(revoked, neverAborted)).toEqual(grant);
  expect(() => tokens.read(revoked)).toThrow(expect.objectContaining({ ...invalid, message: "this token was revoked" }));
  expect(tokens.read(kept)).toEqual(grant);
});

test("beside an older node, tokens have the form that it reads, and they can be revoked later", async () => {
  const token = repositoryTokens(["k1"], clock, false).create(grant);
  expect(token).toMatch(/^gitaly-token-1\.r\.\d+\.[0-9a-f]{32}\.[\w-]{43}$/);
  const tokens = repositoryTokens(["k1"], clock);
  expect(tokens.read(token)).toEqual(grant);
  await tokens.revoke(token, neverAborted);
  expect(() => tokens.read(token)).toThrow("revoked");
  // The last character of the signature has two unused bits, so four spellings decode to the same bytes.
  for (const last of "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_") {
    expect(() => tokens.read(`${token.slice(0, -1)}${last}`)).toThrow(expect.objectContaining(invalid));
  }
});

test("a mistyped token is not reported as revoked", async () => {
  const tokens = repositoryTokens(["k1"], clock);
  const token = tokens.create(grant);
  await expect(tokens.revoke(token.slice(0, -1), neverAborted)).rejects.toThrow("not a whole token");
  await expect(tokens.revoke(token.replace(".r.", ".w."), neverAborted)).rejects.toThrow("has signed this token");
});
