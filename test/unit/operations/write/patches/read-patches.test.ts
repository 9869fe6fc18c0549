import { expect, test } from "vitest";
import { neverAborted } from "../../../../../src/base/index.ts";
import type { Draft } from "../../../../../src/operations/write/draft.ts";
import { readPatches } from "../../../../../src/operations/write/patches/read-patches.ts";
import { readAll } from "../../../../support/base/read-all.ts";
import { tempDir } from "../../../../support/base/temp-dir.ts";

test("too many mails are refused while they arrive, however they are cut", async () => {
  await using dir = await tempDir();
  let taken = 0;
  const draft = {
    dir: dir.path,
    output: async function* ({ input }: { input: AsyncIterable<Uint8Array> }) {
      for await (const { length } of input) taken += length;
      yield Buffer.from("0\n");
    },
  } as unknown as Draft;
  const mail = "From a Mon Sep 17 00:00:00 2001\n";
  const mails = async function* () {
    const text = Buffer.from(mail.repeat(20_000));
    for (let at = 0; at < text.length; at += 7) yield text.subarray(at, at + 7);
  };
  await expect(readAll(readPatches(draft, mails(), neverAborted))).rejects.toMatchObject({ code: "limit_exceeded" });
  expect(Math.round(taken / mail.length)).toBe(10_000);
});
