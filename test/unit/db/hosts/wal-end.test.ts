import { expect, test } from "vitest";
import { namesCommitSetting, walEndOf, walEndSql } from "../../../../src/db/hosts/wal-end.ts";

const end = (write_lsn: string, flush_lsn: string | null = null, asynchronous = false) =>
  walEndOf({ system_id: "1", timeline: 1, write_lsn, flush_lsn, segment_bytes: 0x1000000 }, asynchronous);

test("a position right behind a page or segment header is the page's start, which a replica can reach", () => {
  expect(["0/2018", "0/1000028", "0/2028"].map((lsn) => end(lsn).lsn)).toEqual([0x2000n, 0x1000000n, 0x2028n]);
});

test("the flushed WAL covers commits only while none can be asynchronous", () => {
  expect([end("0/500", "0/400"), end("0/500"), end("0/500", "0/400", true)].map((one) => one.committedLsn)).toEqual([
    0x400n,
    undefined,
    undefined,
  ]);
  expect(namesCommitSetting({ text: "SET LOCAL SYNCHRONOUS_COMMIT = off", values: undefined })).toBe(true);
  expect(namesCommitSetting({ text: "SELECT set_config($1, $2, true)", values: ["synchronous_commit", "off"] })).toBe(true);
  expect(namesCommitSetting({ text: walEndSql, values: undefined })).toBe(false);
});
