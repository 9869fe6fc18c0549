import { expect, test } from "vitest";
import { systemClock } from "../../../../src/base/index.ts";
import { RelayCredentials } from "../../../../src/policy/auth/http-relay-credentials.ts";

const operation = { access: "read", repository: { storageName: "default", relativePath: "a.git" } } as const;
const principal = { user: "ann", address: "192.0.2.7" };
const withKey = (key: string) => new RelayCredentials([key], systemClock);

test.each([
  ["\uFEFFkey", "\uFEFFkey"],
  ["\uFEFFkey", "key"],
  ["key", "key "],
  ["key ", "\uFEFFkey"],
])("a node with the key %j relays to one with %j", (sender, owner) => {
  expect(withKey(owner).read(withKey(sender).create(principal, "GET", operation) ?? "", "GET", operation)).toEqual(principal);
});

test("the second signature covers the claims and the request", () => {
  const header = withKey("key ").create(principal, "GET", operation) ?? "";
  const [payload = "", signature] = header.split(".");
  const forged = Buffer.from(Buffer.from(payload, "base64url").toString().replace("ann", "bob")).toString("base64url");
  expect(() => withKey("key").read(`${forged}.${signature}`, "GET", operation)).toThrow(/only nodes that share/);
  expect(() => withKey("key").read(header, "POST", operation)).toThrow(/only nodes that share/);
  expect(() => withKey("other").read(header, "GET", operation)).toThrow(/only nodes that share/);
});
