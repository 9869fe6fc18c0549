import { expect, test } from "vitest";
import { RepositoryTokens } from "../../../../src/policy/auth/index.ts";
import { SimClock } from "../../../support/sim-clock.ts";

const clock = new SimClock();
const grant = { repositoryId: "0123456789abcdef0123456789abcdef", write: false, expiresAtMs: clock.now() + 60_000 };
const invalid = { code: "unauthenticated" };

test("every node with the key reads a token, until its end and a minute more", async () => {
  const clock = new SimClock();
  const token = new RepositoryTokens(["k1"], clock).create(grant);
  const other = new RepositoryTokens(["k2", "k1"], clock);
  expect(other.read(token)).toEqual(grant);
  // It can stand in a URL as it is.
  expect(encodeURIComponent(token)).toBe(token);
  await clock.advance(120_000);
  expect(other.read(token)).toEqual(grant);
  await clock.advance(1);
  expect(() => other.read(token)).toThrow(expect.objectContaining({ ...invalid, message: "this token has expired" }));
});

test("the first key signs, and a token ends with its key", () => {
  const token = new RepositoryTokens(["new", "old"], clock).create(grant);
  expect(new RepositoryTokens(["new"], clock).read(token)).toEqual(grant);
  expect(() => new RepositoryTokens(["old"], clock).read(token)).toThrow(expect.objectContaining(invalid));
  expect(() => new RepositoryTokens([], clock).read(token)).toThrow(expect.objectContaining(invalid));
  expect(() => new RepositoryTokens([], clock).create(grant)).toThrow("http.token_keys");
});

test("any other password is none of its business", () => {
  const tokens = new RepositoryTokens(["k1"], clock);
  for (const password of ["", "x", "gitaly-token", "gitaly-token-2.r.1.x"]) expect(tokens.read(password)).toBeUndefined();
});

test("a token in which any character is changed is invalid", () => {
  const tokens = new RepositoryTokens(["k1"], clock);
  const token = tokens.create(grant);
  for (let at = "gitaly-token-1.".length; at < token.length; at++) {
    for (const character of ["A", "w", "9", "."]) {
      const changed = `${token.slice(0, at)}${character}${token.slice(at + 1)}`;
      if (changed !== token) expect(() => tokens.read(changed)).toThrow(expect.objectContaining(invalid));
    }
  }
});
