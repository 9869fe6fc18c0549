import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { frameOf, MessageReader } from "../../../../src/grpc/server/wire/message-reader.ts";

const messages = [Buffer.from("one"), Buffer.alloc(0), Buffer.alloc(300, "x"), Buffer.from("last")];
const stream = Buffer.concat(messages.map(frameOf));

/** Reads the stream in pieces of this length. */
function readIn(length: number): readonly Buffer[] {
  const reader = new MessageReader(300);
  const found: Buffer[] = [];
  for (let at = 0; at < stream.length; at += length) {
    reader.push(stream.subarray(at, at + length));
    for (let message = reader.next(); message; message = reader.next()) found.push(message.bytes);
  }
  expect(reader.hasRemainder).toBe(false);
  return found;
}

test("messages come out whole, wherever the network has cut them", () => {
  for (let length = 1; length <= stream.length; length++) expect(readIn(length)).toEqual(messages);
});

test("a prefix has gRPC's form: a flag, and the length with the greatest byte first", () => {
  expect([...frameOf(Buffer.alloc(258)).subarray(0, 6)]).toEqual([0, 0, 0, 1, 2, 0]);
});

test("a message that is too long is refused at its prefix", () => {
  const reader = new MessageReader(300);
  reader.push(frameOf(Buffer.alloc(301)).subarray(0, 5));
  expect(() => reader.next()).toThrow(expect.objectContaining({ code: "limit_exceeded", fields: { bytes: 301, maxBytes: 300 } }));
});

test("the rest of a message that has been cut off shows", () => {
  const reader = new MessageReader(300);
  reader.push(stream.subarray(0, 10));
  expect(reader.next()?.bytes.toString()).toBe("one");
  expect([reader.next(), reader.hasRemainder]).toEqual([undefined, true]);
});

test("the beginning of a message does not hold the rest of what was read from the connection with it", async () => {
  const message = Buffer.alloc(200, "x");
  const frame = frameOf(message);
  const reader = new MessageReader(300);
  const read: WeakRef<ArrayBufferLike>[] = [];
  for (const byte of frame.subarray(0, -1)) {
    const fromConnection = Buffer.alloc(64 * 1024, byte);
    read.push(new WeakRef(fromConnection.buffer));
    reader.push(fromConnection.subarray(0, 1));
    expect(reader.next()).toBeUndefined();
  }
  // References that are new in this turn still count as used.
  await new Promise((resolve) => setImmediate(resolve));
  setFlagsFromString("--expose-gc");
  runInNewContext("gc")();
  // The last one may still be in a register of the processor.
  expect(read.filter((buffer) => buffer.deref() !== undefined).length).toBeLessThan(3);
  reader.push(frame.subarray(-1));
  expect(reader.next()?.bytes).toEqual(message);
});
