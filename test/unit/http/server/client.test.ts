import type { IncomingMessage } from "node:http";
import { expect, test } from "vitest";
import { clientResolver } from "../../../../src/http/server/client.ts";

type Headers = Record<string, string>;
const proxy = "10.0.0.9";
const stranger = "192.0.2.1";

function clientOf(headers: Headers, peer: string, advertisedUrl?: string) {
  const request = { headers, httpVersion: "1.1", socket: { localAddress: "10.1.0.1", localPort: 8076, remoteAddress: peer } };
  return clientResolver({ advertisedUrl, trustedProxies: ["10.0.0.0/24"] })(request as unknown as IncomingMessage);
}

test.each<[Headers, string | undefined, string]>([
  [{ host: "node:1" }, undefined, "http://node:1"],
  [{ host: "[::1]:1", "x-forwarded-proto": "https" }, undefined, "https://[::1]:1"],
  [{ host: "node", "x-forwarded-proto": "HTTPS, http" }, undefined, "https://node"],
  [{ host: "git.example" }, "https://git.example/x/", "https://git.example/x"],
  [{ host: "Git.Example:443" }, "https://git.example/x", "https://git.example/x"],
  [{ host: "git.example" }, "https://git.example:8443/x", "https://git.example:8443/x"],
  [{ host: "git.example:8076" }, "https://git.example/x", "http://git.example:8076"],
  [{ host: "git.example", "x-forwarded-proto": "https" }, "http://git.example:8076", "https://git.example"],
  [{ host: "other.example" }, "https://git.example/x", "http://other.example"],
  [{ host: "git.example", "x-forwarded-proto": "https" }, "http://git.example", "https://git.example"],
  [{ host: "10.1.0.1:8076" }, "https://git.example/x", "http://10.1.0.1:8076"],
  [{ host: "10.1.0.1:8076", "x-forwarded-host": "evil.example" }, "https://git.example/x", "https://git.example/x"],
  [{ host: "node", "x-forwarded-host": "evil.example", "x-forwarded-port": "1", "x-forwarded-prefix": "/x" }, undefined, "http://node"],
  [{ host: 'bad"host' }, undefined, "http://127.0.0.1:8076"],
  [{}, "https://git.example/x", "https://git.example/x"],
])("an untrusted peer that sends %j to a node with the URL %s gets links to %s", (headers, advertised, expected) => {
  expect(clientOf(headers, stranger, advertised).baseUrl).toBe(expected);
});

test.each<[Headers, string | undefined, string]>([
  [{ "x-forwarded-host": "git.example:81, inner" }, undefined, "http://git.example:81"],
  [{ "x-forwarded-host": "git.example", "x-forwarded-port": "8443", "x-forwarded-proto": "https" }, undefined, "https://git.example:8443"],
  [{ "x-forwarded-host": "git.example", "x-forwarded-port": "443", "x-forwarded-proto": "https" }, undefined, "https://git.example"],
  [{ "x-forwarded-host": "git.example:81", "x-forwarded-port": "80" }, undefined, "http://git.example:81"],
  [{ "x-forwarded-host": "git.example" }, "https://git.example/x", "https://git.example/x"],
  [{ "x-forwarded-prefix": "/a/b/" }, undefined, "http://node/a/b"],
  [{ "x-forwarded-host": "a/b", "x-forwarded-port": "99999" }, undefined, "http://node"],
  ...["//evil.example", "/\\evil.example", "/a/..", "a", '/"', "/a;b"].map((prefix): [Headers, undefined, string] => [
    { "x-forwarded-prefix": prefix },
    undefined,
    "http://node",
  ]),
])("a trusted proxy that sends %j to a node with the URL %s gets links to %s", (headers, advertised, expected) => {
  expect(clientOf({ host: "node", ...headers }, proxy, advertised).baseUrl).toBe(expected);
});

test.each([
  [stranger, "198.51.100.1", stranger],
  [proxy, "", proxy],
  [`::ffff:${proxy}`, "198.51.100.1", "198.51.100.1"],
  [proxy, "203.0.113.1, 198.51.100.1, 10.0.0.8", "198.51.100.1"],
  [proxy, "198.51.100.1:5000", "198.51.100.1"],
  [proxy, "2001:db8::1", "2001:db8::1"],
  [proxy, "[2001:db8::1]:5000", "2001:db8::1"],
  [proxy, "198.51.100.1, unknown", proxy],
])("the client of %s with X-Forwarded-For %j is %s", (peer, forwardedFor, expected) => {
  expect(clientOf({ "x-forwarded-for": forwardedFor }, peer).address).toBe(expected);
});
