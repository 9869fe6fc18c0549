import { expect, test } from "vitest";
import { CodedError } from "../../../../src/base/index.ts";
import { checkSite } from "../../../../src/policy/auth/http-access.ts";

const names: ReadonlySet<string> = new Set(["node-1", "git.example.com"]);

function isTaken(headers: Parameters<typeof checkSite>[0], known: ReadonlySet<string> | undefined): boolean {
  try {
    checkSite(headers, known);
    return true;
  } catch (error) {
    if (CodedError.is(error, "permission_denied")) return false;
    throw error;
  }
}

test.each(["127.0.0.1:8076", "10.0.0.2", "[::1]:8076", "[fe80::1]", "localhost:8076", "LOCALHOST.", "Node-1:8076", "git.example.com."])(
  "a request to %s is for this node",
  (host) => expect(isTaken({ host }, names)).toBe(true),
);

test.each([
  "evil.example",
  "evil.example:8076",
  "127.0.0.1.evil.example",
  "localhost.evil.example",
  "x.git.example.com",
  "node-1@evil.example",
  "node-1:80:80",
  "127.1",
  "[node-1]",
  "",
])("a request to %s is for another site", (host) => expect(isTaken({ host }, names)).toBe(false));

test("a program that sends no Host is no browser, and without a list every name counts", () => {
  expect(isTaken({}, names)).toBe(true);
  expect(isTaken({ host: "evil.example" }, undefined)).toBe(true);
});

test("a page may ask the site that it came from, and no other", () => {
  expect(isTaken({ host: "Node-1:8076", origin: "http://node-1:8076" }, names)).toBe(true);
  expect(isTaken({ host: "git.example.com", origin: "https://git.example.com" }, names)).toBe(true);
  for (const origin of ["http://evil.example", "http://node-1:3000", "http://node-1", "null", ""]) {
    expect(isTaken({ host: "node-1:8076", origin }, names)).toBe(false);
    expect(isTaken({ host: "node-1:8076", origin }, undefined)).toBe(false);
  }
});
