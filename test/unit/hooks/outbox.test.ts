import { expect, test } from "vitest";
import { maxNoticeBytes, splitForNotices } from "../../../src/hooks/outbox.ts";

test("commands are split only where a notice would be too large to read back", () => {
  const command = (ref: string) => ({ ref, oldOid: "0".repeat(64), newOid: "1".repeat(64) });
  expect(splitForNotices(Array(100_000).fill(command(`refs/keep-around/${"a".repeat(64)}`)))).toHaveLength(1);
  const long = command(`refs/heads/${"\xe9".repeat(4000)}`);
  const lengths = splitForNotices(Array(9000).fill(long)).map(({ length }) => length);
  expect(lengths).toHaveLength(2);
  expect(lengths.reduce((sum, length) => sum + length)).toBe(9000);
  expect(Math.max(...lengths) * Buffer.byteLength(`${JSON.stringify(long)},`)).toBeLessThan(maxNoticeBytes);
});
