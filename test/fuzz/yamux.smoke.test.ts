import { Duplex } from "node:stream";
import fc from "fast-check";
import { expect, test } from "vitest";
import { CodedError, systemClock } from "../../src/base/index.ts";
import { unframe } from "../../src/grpc/server/sidechannel/frames.ts";
import { YamuxSession } from "../../src/network/index.ts";
import { sized, testSeed } from "../support/project/soak.ts";

const runs = { seed: testSeed(), numRuns: sized({ ci: 1000, soak: 10_000 }) };
const number = fc.oneof(fc.constantFrom(0, 1, 2, 3, 4, 0x40000, 0x40001, 0xffffffff), fc.nat(20));

/** Frames that are often right, so that the session gets past the first one. */
const almostFrames = fc
  .array(
    fc.oneof(
      fc.tuple(fc.constantFrom(0, 0, 0, 0, 9), fc.nat(4), fc.nat(15), number, number, fc.uint8Array({ maxLength: 20 })).map((parts) => {
        const [version, type, flags, id, length, payload] = parts;
        const header = Buffer.from([version, type, 0, flags, 0, 0, 0, 0, 0, 0, 0, 0]);
        header.writeUInt32BE(id, 4);
        header.writeUInt32BE(length, 8);
        return Buffer.concat([header, payload]);
      }),
      fc.uint8Array({ maxLength: 13 }).map((bytes) => Buffer.from(bytes)),
    ),
    { maxLength: 12 },
  )
  .map((parts) => Buffer.concat(parts));

/** Sends `bytes` in pieces and returns the total that a session has taken. */
function feed(bytes: Buffer, cut: number): { opened: number; received: number; connection: Duplex } {
  const seen = { opened: 0, received: 0 };
  const connection = new Duplex({ read: () => {}, write: (_chunk, _encoding, done) => done() });
  new YamuxSession(
    { side: "server", maxPeerStreams: 3 },
    {
      ...{ connection, clock: systemClock },
      onStream: (stream) => {
        seen.opened++;
        stream.on("data", (chunk: Buffer) => {
          seen.received += chunk.length;
        });
      },
    },
  );
  for (let at = 0; at < bytes.length; at += cut) connection.emit("data", bytes.subarray(at, at + cut));
  return { ...seen, connection };
}

test("any bytes in any pieces leave a session that works or is closed, and its streams with no more than was sent", () => {
  fc.assert(
    fc.property(almostFrames, fc.integer({ min: 1, max: 40 }), (bytes, cut) => {
      const { connection, received } = feed(bytes, cut);
      expect(received).toBeLessThanOrEqual(bytes.length);
      const whole = feed(bytes, bytes.length + 1);
      // The same frames mean the same, however they were cut.
      expect(whole.connection.destroyed).toBe(connection.destroyed);
      expect(whole.opened).toBe(feed(bytes, 1).opened);
      whole.connection.destroy();
      connection.destroy();
    }),
    runs,
  );
});

test("any bytes of a sidechannel are read to their end or to a documented error", async () => {
  const pieces = fc.array(
    fc.oneof(
      fc.constantFrom("0000", "0001", "0004", "0005a", "0008abcd", "fff0", "fff1", "zzzz").map(Buffer.from),
      fc.uint8Array({ maxLength: 9 }),
    ),
    { maxLength: 12 },
  );
  await fc.assert(
    fc.asyncProperty(pieces, async (parts) => {
      let bytes = 0;
      try {
        const source = (async function* () {
          for (const part of parts) yield Buffer.from(part);
        })();
        for await (const piece of unframe(source)) bytes += piece.length;
      } catch (error) {
        expect(CodedError.is(error) && ["protocol_error", "cancelled"].includes(error.code)).toBe(true);
      }
      expect(bytes).toBeLessThanOrEqual(parts.reduce((sum, part) => sum + part.length, 0));
    }),
    runs,
  );
});
