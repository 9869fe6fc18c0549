import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { findObject, type ListRequest } from "../../../src/objectstore/index.ts";
import { fillPage } from "../../../src/objectstore/managed/managed-store.ts";
import { QuirkyOrderStore } from "../../support/storage/s3-front-quirks.ts";

test("a page is filled from short and empty ones, and never asks for more than it has room for", async () => {
  const pages = [[], ["a/"], [], ["b/", "c/"], ["d/"]];
  const requests: ListRequest[] = [];
  const page = await fillPage({ prefix: "", delimiter: "/", maxKeys: 3, continuation: "0" }, async (request) => {
    requests.push(request);
    return { objects: [], prefixes: pages[Number(request.continuation)] ?? [], next: `${Number(request.continuation) + 1}` };
  });
  expect(page).toEqual({ objects: [], prefixes: ["a/", "b/", "c/"], next: "4" });
  expect(requests.map(({ maxKeys }) => maxKeys)).toEqual([3, 3, 2, 2]);
});

test.each([
  ["repeats its token", () => "same", 2],
  ["sends empty pages without end", (sent: number) => `${sent}`, 10_000],
])("a list that %s fails", async (_, token, expected) => {
  let sent = 0;
  const page = fillPage({ prefix: "" }, async () => ({ objects: [], prefixes: [], next: token(++sent) }));
  await expect(page).rejects.toMatchObject({ code: "store_unavailable", message: expect.stringContaining("does not advance") });
  expect(sent).toBe(expected);
});

test("an object is found behind its extensions, and an extension is not taken for it", async () => {
  const store = new QuirkyOrderStore();
  for (const key of ["a/x", "a/x.0", "a/x.1", "a/y.0"]) await store.put(key, Buffer.from(key), neverAborted);
  expect(await findObject(store, "a/x", neverAborted)).toMatchObject({ key: "a/x", sizeBytes: 3 });
  expect(await findObject(store, "a/y", neverAborted)).toBeUndefined();
});
