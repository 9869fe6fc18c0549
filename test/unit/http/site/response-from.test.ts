import { expect, test } from "vitest";
import { responseFrom } from "../../../../src/http/site/response-from.ts";
import type { WebResponse } from "../../../../src/http/site/site.ts";

class Held implements AsyncDisposable {
  closed = 0;
  async [Symbol.asyncDispose]() {
    this.closed++;
  }
}

async function* parts() {
  yield Buffer.from("1");
  yield Buffer.from("2");
}

test.each([
  ["at its end", 3],
  ["when the client goes away", 1],
])("what a body reads from is closed %s, not before", async (_when, reads) => {
  const held = new Held();
  const { body } = await responseFrom(held, async () => ({ body: parts() }));
  const chunks = (body as AsyncIterable<Uint8Array>)[Symbol.asyncIterator]();
  await chunks.next();
  expect(held.closed).toBe(0);
  for (let read = 1; read < reads; read++) await chunks.next();
  await chunks.return?.();
  expect(held.closed).toBe(1);
});

test("it is closed at once if the answer is complete or fails", async () => {
  const held = new Held();
  expect(await responseFrom(held, async () => ({ body: "all" }))).toEqual({ body: "all" });
  expect(held.closed).toBe(1);
  const failing = responseFrom(held, async (): Promise<WebResponse> => {
    throw new Error("broken");
  });
  await expect(failing).rejects.toThrow("broken");
  expect(held.closed).toBe(2);
});
