import { EventEmitter } from "node:events";
import type { ServerHttp2Stream } from "node:http2";
import { expect, test, vi } from "vitest";
import { MemoryBudget } from "../../../../src/base/index.ts";
import { UnaryRequest } from "../../../../src/grpc/server/requests.ts";
import { frameOf } from "../../../../src/grpc/server/wire/message-reader.ts";

test("a large message is not decoded once its call has ended", async () => {
  const stream = new EventEmitter();
  const decode = vi.fn(() => [].values() as never);
  function* countFields() {
    for (let slice = 0; slice < 10; slice++) yield 1000;
    return 1;
  }
  await new Promise<void>((onReady) => {
    const format = { decode, countFields, encoding: undefined, maxBytes: 2 ** 22 };
    using _request = new UnaryRequest(stream as ServerHttp2Stream, format, new MemoryBudget(2 ** 30), onReady);
    stream.emit("data", frameOf(Buffer.alloc(2 ** 20)));
    stream.emit("end");
  });
  expect(decode).not.toHaveBeenCalled();
});
