import { deflateSync, gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { decompress } from "../../../../src/grpc/server/wire/decode-request.ts";

const message = Buffer.alloc(10_000, "a");

test.each([
  ["gzip", gzipSync],
  ["deflate", deflateSync],
])("a message in %s is read up to the limit", async (encoding, compress) => {
  expect(await decompress(compress(message), encoding, 10_000)).toEqual(message);
  await expect(decompress(compress(message), encoding, 9999)).rejects.toMatchObject({ code: "limit_exceeded" });
  await expect(decompress(message, encoding, 10_000)).rejects.toMatchObject({ code: "protocol_error" });
});

test.each([undefined, "snappy", "identity"])(
  "a compressed message in the encoding %s is refused, with those that are known",
  async (encoding) => {
    const fields = { encoding, accepted: "identity,gzip,deflate" };
    await expect(decompress(message, encoding, 10_000)).rejects.toMatchObject({ code: "not_built_yet", fields });
  },
);
