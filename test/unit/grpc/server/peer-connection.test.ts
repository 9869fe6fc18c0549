import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { dial, openSession } from "../../../../src/grpc/server/relay/peer-connection.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

test("the session to a member that does not respond to pings ends", async () => {
  const silent = createServer((socket) => socket.resume().on("error", () => {})).listen(0, "127.0.0.1");
  await once(silent, "listening");
  const clock = new SimClock();
  const peer = { name: "n2", grpcAddress: `127.0.0.1:${(silent.address() as AddressInfo).port}`, grpcTls: false };
  const session = openSession(peer, await dial(peer, { clock }, neverAborted), clock);
  await once(session, "connect");
  await clock.advance(11_000);
  expect(session.destroyed).toBe(false);
  await clock.advance(1000);
  expect(session.destroyed).toBe(true);
  await once(silent.close(), "close");
  expect(clock.pending).toBe(0);
});
