import type { Duplex } from "node:stream";
import { expect, test } from "vitest";
import { systemClock } from "../../../../src/base/index.ts";
import { YamuxSession, type YamuxStream } from "../../../../src/network/index.ts";
import { until } from "../../../support/base/until.ts";
import { duplexPair } from "../../../support/gossip/duplex-pair.ts";

type Options = Partial<ConstructorParameters<typeof YamuxSession>[0]>;

interface Scene {
  readonly client: YamuxSession;
  readonly server: YamuxSession;
  readonly connection: Duplex;
  /** The streams that the client has opened, as the server sees them. */
  readonly accepted: YamuxStream[];
  /** The streams that the server has opened, as the client sees them. */
  readonly offered: YamuxStream[];
}

function start(options: Options = {}): Scene {
  const [near, far] = duplexPair();
  const [accepted, offered]: [YamuxStream[], YamuxStream[]] = [[], []];
  const clock = systemClock;
  const server = new YamuxSession({ side: "server", ...options }, { connection: near, clock, onStream: (stream) => accepted.push(stream) });
  const client = new YamuxSession(
    { side: "client", maxPeerStreams: 100 },
    { connection: far, clock, onStream: (stream) => offered.push(stream) },
  );
  return { client, server, connection: far, accepted, offered };
}

/** The server's side of a session whose client writes frames by hand. */
function startRaw(options: Options = {}): { raw: Duplex; accepted: YamuxStream[]; received: Buffer[] } {
  const [near, raw] = duplexPair();
  const accepted: YamuxStream[] = [];
  new YamuxSession({ side: "server", ...options }, { connection: near, clock: systemClock, onStream: (stream) => accepted.push(stream) });
  const received: Buffer[] = [];
  raw.on("data", (chunk: Buffer) => received.push(chunk));
  return { raw, accepted, received };
}

/** Reads a stream to its end and leaves the other direction open. */
async function textOf(stream: YamuxStream | undefined): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of stream?.iterator({ destroyOnReturn: false }) ?? []) chunks.push(chunk);
  return Buffer.concat(chunks).toString("latin1");
}

function closed(stream: Duplex): Promise<void> {
  return new Promise((resolve) => stream.once("close", resolve));
}

const frame = (text: string) => Buffer.from(text.replaceAll(" ", ""), "hex");
const open1 = "00 01 0001 00000001 00000000";

test("bytes arrive whole and in order in both directions, whatever the windows", async () => {
  const { client, accepted } = start();
  const stream = client.open();
  const sent = Buffer.alloc(3_000_000);
  for (let i = 0; i < sent.length; i += 4) sent.writeUInt32LE(i, i);
  stream.end(sent);
  await expect.poll(() => accepted.length).toBe(1);
  const [other] = accepted as [YamuxStream];
  expect((await textOf(other)) === sent.toString("latin1")).toBe(true);
  other.end("the answer");
  expect(await textOf(stream)).toBe("the answer");
});

test("a reader that stops holds up its own stream only, and no more than the window is sent", async () => {
  const { client, accepted } = start({ maxPeerStreams: 2 });
  const [slow, fast] = [client.open(), client.open()];
  slow.write(Buffer.alloc(1_000_000));
  fast.end("quick");
  await expect.poll(() => accepted.length).toBe(2);
  expect(await textOf(accepted[1])).toBe("quick");
  await until("the slow stream is full", () => slow.writableNeedDrain);
  let received = 0;
  accepted[0]?.on("data", (chunk: Buffer) => {
    received += chunk.length;
  });
  await expect.poll(() => received).toBe(1_000_000);
  expect(slow.writableNeedDrain).toBe(false);
});

test("the server opens streams of its own, which have even numbers", async () => {
  const { server, offered } = start();
  const streams = [server.open(), server.open()];
  expect(streams.map(({ id }) => id)).toEqual([2, 4]);
  streams[1]?.end("two");
  await expect.poll(() => offered.length).toBe(2);
  expect(await textOf(offered[1])).toBe("two");
});

test("more streams than allowed are refused, and a place is free again once a stream is over", async () => {
  const { client, accepted } = start();
  client.open();
  const refused = client.open();
  await closed(refused);
  expect(refused.errored).toMatchObject({ code: "cancelled" });
  await expect.poll(() => accepted.length).toBe(1);
  accepted[0]?.destroy();
  await expect.poll(() => client.open() && accepted.length).toBe(2);
});

test("this side opens no more streams than its limit", () => {
  const { server } = start({ maxOwnStreams: 2 });
  server.open();
  const second = server.open();
  expect(() => server.open()).toThrow(expect.objectContaining({ code: "limit_exceeded" }));
  second.destroy();
  server.open();
});

test("who ends a stream is seen even by who does not read", async () => {
  const { client, accepted } = start();
  const stream = client.open();
  stream.end("unread");
  await until("the peer's end has arrived", () => accepted[0]?.peerHasEnded === true);
  expect(accepted[0]?.readableEnded).toBe(false);
});

test("a stream that is given up ends without what waits, and its peer can still send and end", async () => {
  const { client, accepted } = start();
  const stream = client.open();
  stream.write("whole");
  await expect.poll(() => accepted.length).toBe(1);
  stream.write(Buffer.alloc(1_000_000));
  stream.abandon();
  const text = await textOf(accepted[0]);
  expect([text.slice(0, 5), text.length < 1_000_000]).toEqual(["whole", true]);
  accepted[0]?.end(Buffer.alloc(1_000_000));
  await closed(stream);
  expect(stream.errored).toBeNull();
});

test("a peer that never ends its side of a stream loses it after a while", async () => {
  const { client, accepted } = start({ closeTimeoutMs: 20 });
  const stream = client.open();
  await expect.poll(() => accepted.length).toBe(1);
  accepted[0]?.end();
  await closed(stream);
  expect(stream.errored).toMatchObject({ code: "cancelled" });
});

test("closing a session ends its streams and the connection", async () => {
  const { client, server, connection } = start({ lingerMs: 100 });
  const stream = client.open();
  server.close();
  await Promise.all([closed(stream), closed(connection)]);
  expect(() => client.open()).toThrow(expect.objectContaining({ code: "cancelled" }));
  expect(() => server.open()).toThrow(expect.objectContaining({ code: "cancelled" }));
});

test("frames have the form that the specification gives them", async () => {
  const { raw, accepted, received } = startRaw({ windowBytes: 0x50000 });
  raw.write(frame(`${open1} 00 00 0004 00000001 00000002 6869 00 02 0001 00000000 0000002a`));
  await expect.poll(() => accepted.length).toBe(1);
  expect(await textOf(accepted[0])).toBe("hi");
  accepted[0]?.end("you");
  // The window grows from 0x40000 to 0x50000 with the acknowledgement.
  const expected = frame(
    "00 01 0002 00000001 00010000  00 02 0002 00000000 0000002a  00 00 0000 00000001 00000003 796f75  00 01 0004 00000001 00000000",
  );
  await expect.poll(() => Buffer.concat(received).toString("hex")).toBe(expected.toString("hex"));
});

test.each([
  ["another version", "01 00 0000 00000001 00000000"],
  ["an unknown type", "00 04 0000 00000001 00000000"],
  ["a stream with a number of the server's", "00 01 0001 00000002 00000000"],
  ["a stream with the number of the session", "00 01 0001 00000000 00000000"],
  ["a stream that is open already", `${open1} ${open1}`],
  ["more data than the window allows", `${open1} 00 00 0000 00000001 00040001`],
  ["data after the end", `${open1} 00 01 0004 00000001 00000000 00 00 0000 00000001 00000001`],
  ["a report of an error", "00 03 0000 00000000 00000001"],
])("%s costs the peer its connection", async (_, bytes) => {
  const { raw } = startRaw();
  raw.write(frame(bytes));
  await closed(raw);
});

test("a peer that asks for answers and does not read them is cut off", async () => {
  const [near, raw] = duplexPair();
  new YamuxSession({ side: "server" }, { connection: near, clock: systemClock, onStream: () => {} });
  const pings = Buffer.concat(Array.from({ length: 5000 }, () => frame("00 02 0001 00000000 00000001")));
  let sent = 0;
  while (!near.destroyed && sent < 100) {
    raw.write(pings);
    sent++;
    await new Promise((resolve) => setImmediate(resolve));
  }
  expect(near.destroyed).toBe(true);
  expect(near.writableLength).toBeLessThan(1_200_000);
});

test("data for a stream that is gone is dropped, and the next frame is read", async () => {
  const { raw, accepted } = startRaw();
  raw.write(frame(`00 00 0000 00000007 00000003 616263 ${open1}`));
  await expect.poll(() => accepted.length).toBe(1);
});
