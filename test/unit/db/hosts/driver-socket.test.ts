import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { beforeAll, expect, test, vi } from "vitest";
import { DriverSocket } from "../../../../src/db/hosts/driver-socket.ts";
import { RoleClient } from "../../../../src/db/hosts/role-client.ts";
import { until } from "../../../support/base/until.ts";

let port: number;
let accepted: Promise<Socket>;

beforeAll(async () => {
  const server = createServer();
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  ({ port } = server.address() as AddressInfo);
  const next = () => {
    accepted = once(server, "connection").then(([peer]) => peer as Socket);
    void accepted.then(next);
  };
  next();
  return () => new Promise<void>((resolve) => server.close(() => resolve()));
});

async function connected() {
  const peerComes = accepted;
  const socket = new DriverSocket();
  socket.setNoDelay(true);
  socket.connect(port, "127.0.0.1");
  await once(socket, "connect");
  const peer = await peerComes;
  const close = async () => {
    socket.destroy();
    peer.destroy();
    await Promise.all([socket.closed || once(socket, "close"), peer.closed || once(peer, "close")]);
  };
  return { socket, peer, [Symbol.asyncDispose]: close };
}

/** Reads until this many bytes have arrived. */
async function collect(from: Socket, bytes: number): Promise<Buffer> {
  const pieces: Buffer[] = [];
  let length = 0;
  for await (const piece of from.iterator({ destroyOnReturn: false })) {
    pieces.push(piece);
    length += piece.length;
    if (length >= bytes) break;
  }
  return Buffer.concat(pieces);
}

function writeCorked(socket: Socket, pieces: readonly Buffer[]): Promise<void> {
  return new Promise((resolve, reject) => {
    socket.cork();
    for (const [i, piece] of pieces.entries()) {
      socket.write(piece, (error) => {
        if (error) reject(error);
        else if (i === pieces.length - 1) resolve();
      });
    }
    socket.uncork();
  });
}

test.each([
  ["small messages", [3, 1, 200, 10, 5]],
  ["messages too large to be gathered into one piece", [10, 40_000, 7, 90_000]],
])("%s that are written at once arrive complete and in order, and each write is confirmed", async (_name, sizes) => {
  await using ends = await connected();
  const pieces = sizes.map((size, i) => Buffer.alloc(size, i + 1));
  const whole = Buffer.concat(pieces);
  const arrives = collect(ends.peer, whole.length);
  const handle = (ends.socket as unknown as { _handle: { writev: (...args: unknown[]) => unknown } })._handle;
  const writev = vi.spyOn(handle, "writev");
  await writeCorked(ends.socket, pieces);
  // Large writes are not copied.
  expect(writev).toHaveBeenCalledTimes(whole.length > 16 * 1024 ? 1 : 0);
  expect((await arrives).equals(whole)).toBe(true);
});

test("connections to PostgreSQL use this socket", () => {
  const { connection } = new RoleClient({ host: "127.0.0.1" }) as unknown as { connection: { stream: unknown } };
  expect(connection.stream).toBeInstanceOf(DriverSocket);
});

test("small messages are sent as one piece", async () => {
  await using ends = await connected();
  const before = ends.socket.bytesWritten;
  const handle = (ends.socket as unknown as { _handle: { writev: unknown } })._handle;
  handle.writev = () => {
    throw new Error("a list of pieces");
  };
  await writeCorked(ends.socket, [Buffer.from("ab"), Buffer.from("cd")]);
  expect(ends.socket.bytesWritten - before).toBe(4);
});

test("later data does not change data that was received before, on this socket or another", async () => {
  await using one = await connected();
  await using other = await connected();
  const firstComes = once(one.socket, "data");
  one.peer.write("first");
  const [first] = (await firstComes) as [Buffer];
  for (const { socket, peer } of [one, other]) {
    const laterComes = once(socket, "data");
    peer.write("later");
    await laterComes;
  }
  expect(String(first)).toBe("first");
});

test("a reader that takes the place of the listener gets everything at its own pace, and the listener the rest", async () => {
  await using ends = await connected();
  const { socket, peer } = ends;
  const listened: string[] = [];
  const listener = (piece: Buffer) => void listened.push(String(piece));
  socket.on("data", listener);
  // This is what streams of COPY do.
  socket.off("data", listener);
  socket.pause();
  expect(socket.read()).toBeNull();
  const readable = once(socket, "readable");
  peer.write("for the reader");
  await readable;
  expect(String(socket.read())).toBe("for the reader");
  socket.removeAllListeners("readable");
  socket.on("data", listener);
  socket.resume();
  peer.write("for the listener");
  await until("the listener has got data", () => listened.length > 0);
  expect(listened).toEqual(["for the listener"]);
});

test("more data than the buffer holds arrives complete, followed by the end", async () => {
  await using ends = await connected();
  const whole = Buffer.from(Array.from({ length: 300_000 }, (_, i) => i % 251));
  const pieces: Buffer[] = [];
  ends.socket.on("data", (piece: Buffer) => pieces.push(piece));
  const ended = once(ends.socket, "end");
  ends.peer.end(whole);
  await ended;
  expect(Buffer.concat(pieces).equals(whole)).toBe(true);
});
