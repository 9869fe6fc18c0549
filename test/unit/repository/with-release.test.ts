import { expect, test } from "vitest";
import { withRelease } from "../../../src/repository/with-release.ts";
import { collect } from "../../support/grpc/services-fixture.ts";

function setUp() {
  const seen = { released: 0, left: 0 };
  const controller = new AbortController();
  const source = async function* (fail?: Error) {
    try {
      yield 1;
      if (fail) throw fail;
      yield 2;
    } finally {
      seen.left++;
    }
  };
  const hold = (fail?: Error) => withRelease(source(fail), controller.signal, async () => void seen.released++);
  return { seen, controller, hold };
}

test("the resource is released at the end", async () => {
  const { seen, hold } = setUp();
  expect(await collect(hold())).toEqual([1, 2]);
  expect(seen).toEqual({ released: 1, left: 1 });
});

test("it is released when the reader stops early", async () => {
  const { seen, hold } = setUp();
  for await (const item of hold()) {
    expect(item).toBe(1);
    break;
  }
  expect(seen).toEqual({ released: 1, left: 1 });
});

test("it is released when the source fails", async () => {
  const { seen, hold } = setUp();
  await expect(collect(hold(new Error("broken")))).rejects.toThrow("broken");
  expect(seen).toEqual({ released: 1, left: 1 });
});

test("it is released when the call ends before anyone reads", async () => {
  const { seen, controller, hold } = setUp();
  const items = hold();
  await items.return?.();
  expect(seen.released).toBe(1);
  hold();
  controller.abort(new Error("gone"));
  await new Promise((resolve) => setImmediate(resolve));
  expect(seen.released).toBe(2);
});

test("it is released when the call ends between two reads, and the next read gets the reason", async () => {
  const { seen, controller, hold } = setUp();
  const items = hold();
  await items.next();
  controller.abort(new Error("gone"));
  await expect(items.next()).rejects.toThrow("gone");
  expect(seen).toEqual({ released: 1, left: 1 });
});
