import type { IncomingHttpHeaders } from "node:http2";
import { expect, test } from "vitest";
import { maxStaleness } from "../../../../src/grpc/server/interceptors/max-staleness.ts";
import { metadataList, type RpcMethod, type ServerCall } from "../../../../src/grpc/server/server-call.ts";

const key = "gitaly-consistency";

/** Repeated keys look as the platform shows them. */
function metadataOf(name: string, ...values: string[]): IncomingHttpHeaders {
  return values.length > 0 ? { [name]: values.join(", ") } : {};
}

async function stalenessOf(...values: string[]): Promise<number | undefined> {
  const call = { metadata: metadataOf("gitaly-max-staleness", ...values), maxStalenessMs: undefined } as unknown as ServerCall;
  let seen: number | undefined = -1;
  const step = maxStaleness()({} as RpcMethod, async () => {
    seen = call.maxStalenessMs;
  });
  await step(call);
  return seen;
}

test.each([
  ["5s", 5000],
  ["1m30s", 90_000],
  ["0", 0],
  ["24h", 86_400_000],
])("the text %s accepts an answer that is up to %i ms old", async (text, ms) => {
  expect(await stalenessOf(text)).toBe(ms);
});

test("without the key, the caller accepts no staleness", async () => {
  expect(await stalenessOf()).toBeUndefined();
});

test.each(["", "5", "soon", "-5s", "25h", "1e3s", "5s,6s", "NaN", "9".repeat(200)])("the staleness %j is refused", async (text) => {
  await expect(stalenessOf(text)).rejects.toMatchObject({ code: "invalid_argument", fields: { value: text.slice(0, 40) } });
});

test("repeated and comma-separated values of a key form one list, and an empty value differs from a missing key", () => {
  expect(metadataList(metadataOf(key, "a, b", "", "c,,"), key)).toEqual(["a", "b", "c"]);
  expect(metadataList(metadataOf(key, ""), key)).toEqual([]);
  expect(metadataList(metadataOf("x", "a"), key)).toBeUndefined();
});
