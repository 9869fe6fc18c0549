import { expect, test } from "vitest";
import { splitHostPort } from "../../../../src/base/index.ts";
import { peerOf } from "../../../../src/grpc/server/peer.ts";

test.each([
  ["10.0.0.7", "10.0.0.7"],
  ["::ffff:10.0.0.7", "10.0.0.7"],
  ["2001:db8::7", "2001:db8::7"],
])("limits and the audit log find the address of the client %s", (remoteAddress, host) => {
  expect(splitHostPort(peerOf({ remoteAddress, remotePort: 51_234 }))).toEqual({ host, port: 51_234 });
});
