import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { maxBufferedBlobBytes, readBlobRange } from "../../../../src/operations/read/blobs/read-blob.ts";
import { readAll } from "../../../support/base/read-all.ts";

const chunkBytes = 65_536;
const content = randomBytes(maxBufferedBlobBytes + chunkBytes);
const version = {
  readObject: async () => undefined,
  output: async function* () {
    for (let at = 0; at < content.length; at += chunkBytes) yield content.subarray(at, at + chunkBytes);
  },
};

test.each([
  [10, 3 * chunkBytes + 10],
  [chunkBytes, 2 * chunkBytes],
  [2 * chunkBytes - 1, content.length],
])("the range from %i to %i of a streamed blob has exactly those bytes", async (from, to) => {
  const part = await readBlobRange(version, { oid: "1".repeat(40), sizeBytes: content.length }, { from, to }, neverAborted);
  expect(Buffer.concat(await readAll(part as AsyncIterable<Uint8Array>)).equals(content.subarray(from, to))).toBe(true);
});
