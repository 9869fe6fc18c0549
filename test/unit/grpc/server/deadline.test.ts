import { expect, test } from "vitest";
import { parseGrpcTimeout } from "../../../../src/grpc/server/deadline.ts";

test.each([
  ["2H", 7_200_000],
  ["3M", 180_000],
  ["10S", 10_000],
  ["99999999m", 99_999_999],
  ["1500u", 1.5],
  ["0n", 0],
])("the header %s gives a call %d ms", (text, ms) => {
  expect(parseGrpcTimeout(text)).toBe(ms);
});

test.each(["", "5", "S", "123456789S", "-1S", "1.5S", "5s", "5S, 6S"])("the header %j is not a time", (text) => {
  expect(parseGrpcTimeout(text)).toBeUndefined();
});
