import { buffer } from "node:stream/consumers";
import { expect, test } from "vitest";
import { fileResponse } from "../../../../src/http/site/file-response.ts";

const content = Buffer.from("hello, world\n");
const file = {
  sizeBytes: content.length,
  etag: '"1"',
  headers: { "Content-Type": "text/plain" },
  read: async ({ from, to }: { from: number; to: number }) => content.subarray(from, to),
};

test.each([
  ["without a range, the file is whole", {}, 200, "hello, world\n", undefined],
  ["a range", { range: "bytes=7-11" }, 206, "world", "bytes 7-11/13"],
  ["a range of the same version", { range: "bytes=7-11", "if-range": '"1"' }, 206, "world", "bytes 7-11/13"],
  [
    "a range of an older version is answered with the whole file",
    { range: "bytes=7-11", "if-range": '"0"' },
    200,
    "hello, world\n",
    undefined,
  ],
  ["a range after the end", { range: "bytes=13-" }, 416, "", "bytes */13"],
])("%s", async (_what, headers, status, text, contentRange) => {
  const answer = await fileResponse({ headers }, file);
  expect([answer.status, String(answer.body), answer.headers?.["Content-Range"]]).toEqual([status, text, contentRange]);
  expect(answer.headers).toMatchObject({ ETag: '"1"', "Accept-Ranges": "bytes", "Content-Type": "text/plain" });
  if (status < 300) expect(answer.headers?.["Content-Length"]).toBe(String(text.length));
});

test.each(['"1"', 'W/"1"', '"0", "1"', "*"])("a client that has the version %s gets nothing", async (known) => {
  const answer = await fileResponse({ headers: { "if-none-match": known } }, file);
  expect(answer).toMatchObject({ status: 304, headers: { ETag: '"1"' } });
  expect(await buffer(answer.body as AsyncIterable<Uint8Array>)).toHaveLength(0);
});
