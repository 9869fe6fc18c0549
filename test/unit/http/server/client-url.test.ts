import type { IncomingMessage } from "node:http";
import { expect, test } from "vitest";
import { clientBaseUrl } from "../../../../src/http/server/client-url.ts";

const request = (headers: Record<string, string>) => ({ headers, socket: { localPort: 8076 } }) as unknown as IncomingMessage;

test.each([
  [{ host: "node:1" }, undefined, "http://node:1"],
  [{ host: "[::1]:1", "x-forwarded-proto": "https" }, undefined, "https://[::1]:1"],
  [{ host: "git.example" }, "https://git.example/x", "https://git.example/x"],
  [{ host: "other.example" }, "https://git.example/x", "http://other.example"],
  [{ host: "git.example", "x-forwarded-proto": "https" }, "http://git.example", "https://git.example"],
  [{ host: 'bad"host' }, undefined, "http://127.0.0.1:8076"],
  [{}, "https://git.example/x", "https://git.example/x"],
])("a client that sends %j to a node with the URL %s is sent on to %s", (headers, advertised, expected) => {
  expect(clientBaseUrl(request(headers as Record<string, string>), advertised)).toBe(expected);
});
