import { createHash } from "node:crypto";
import { readdir, readFile, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { UploadSpool } from "../../../src/lfs/upload-spool.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { until } from "../../support/base/until.ts";

const content = Buffer.from("0123456789");
const incoming = { lfsStoreId: "a".repeat(32), oid: createHash("sha256").update(content).digest("hex"), sizeBytes: 10 };
const day = 24 * 3_600_000;

let dir: string;
let inbox: UploadSpool;
beforeEach(async () => {
  const temp = await tempDir();
  dir = join(temp.path, "inbox");
  inbox = new UploadSpool({ dir, keepPartsMs: day }, { clock: systemClock, random: systemRandom });
  return async () => await temp[Symbol.asyncDispose]();
});

async function* chunks(...texts: (string | Error)[]): AsyncGenerator<Uint8Array> {
  for (const text of texts) {
    if (text instanceof Error) throw text;
    yield Buffer.from(text);
  }
}

test("an upload that breaks off continues where it ended", async () => {
  const lost = Object.assign(new Error("aborted"), { code: "ECONNRESET" });
  await expect(inbox.resume(incoming, 0, chunks("0123", lost), neverAborted)).rejects.toMatchObject({ code: "cancelled" });
  expect(await inbox.receivedBytes(incoming)).toBe(4);
  await expect(inbox.resume(incoming, 5, chunks("56789"), neverAborted)).rejects.toMatchObject({ code: "conflict" });
  const file = await inbox.resume(incoming, 4, chunks("45", "6789"), neverAborted);
  expect(await readFile(file ?? "")).toEqual(content);
  expect(await inbox.receivedBytes(incoming)).toBe(0);
});

test("an upload may come in several requests", async () => {
  expect(await inbox.resume(incoming, 0, chunks("0123"), neverAborted)).toBeUndefined();
  expect(await inbox.resume(incoming, 4, chunks("45"), neverAborted)).toBeUndefined();
  expect(await readFile((await inbox.resume(incoming, 6, chunks("6789"), neverAborted)) ?? "")).toEqual(content);
});

test("of requests that send one upload at the same time, only the last goes on", async () => {
  const slow = async function* (text: string) {
    for (const digit of text) {
      await new Promise((resolve) => setImmediate(resolve));
      yield Buffer.from(digit);
    }
  };
  const results = await Promise.allSettled([
    inbox.resume(incoming, 0, slow("0123456789"), neverAborted),
    inbox.resume(incoming, 0, slow("xxxxxxxxxx"), neverAborted),
    inbox.resume(incoming, 0, slow("0123456789"), neverAborted),
  ]);
  expect(results.map(({ status }) => status)).toEqual(["rejected", "rejected", "fulfilled"]);
  const [file = ""] = await readdir(dir);
  expect(await readFile(join(dir, file))).toEqual(content);
});

test("a new request of the client ends the one that still hangs", async () => {
  const hanging = (async function* () {
    yield Buffer.from("012");
    await new Promise(() => {});
  })();
  const first = inbox.resume(incoming, 0, hanging, neverAborted);
  const ended = expect(first).rejects.toMatchObject({ code: "conflict" });
  await until("the first three bytes are on disk", async () => {
    const [name] = await readdir(dir).catch(() => []);
    return name !== undefined && (await readFile(join(dir, name))).length >= 3;
  });
  expect(await inbox.receivedBytes(incoming)).toBe(3);
  await ended;
  expect(await readFile((await inbox.resume(incoming, 3, chunks("3456789"), neverAborted)) ?? "")).toEqual(content);
});

test("wrong content leaves nothing, whole or resumed", async () => {
  await expect(inbox.receive(incoming, chunks("9876543210"), neverAborted)).rejects.toMatchObject({ code: "invalid_argument" });
  await expect(inbox.receive(incoming, chunks("0123456789x"), neverAborted)).rejects.toMatchObject({ code: "invalid_argument" });
  await expect(inbox.receive(incoming, chunks("0123"), neverAborted)).rejects.toMatchObject({ code: "invalid_argument" });
  await expect(inbox.resume(incoming, 0, chunks("9876543210"), neverAborted)).rejects.toMatchObject({ code: "invalid_argument" });
  expect(await readdir(dir)).toEqual([]);
});

test("a whole part of a node that died is not taken for an uploaded file", async () => {
  await inbox.resume(incoming, 0, chunks("0123"), neverAborted);
  const [part = ""] = await readdir(dir);
  await writeFile(join(dir, part), content);
  expect(await inbox.receivedBytes(incoming)).toBe(0);
});

test("a part that nobody continued for a day is deleted", async () => {
  await inbox.resume(incoming, 0, chunks("0123"), neverAborted);
  const [part = ""] = await readdir(dir);
  const old = new Date(Date.now() - 2 * day);
  await utimes(join(dir, part), old, old);
  const later = new UploadSpool({ dir, keepPartsMs: day }, { clock: systemClock, random: systemRandom });
  const file = await later.receive(incoming, chunks("0123456789"), neverAborted);
  expect((await readdir(dir)).map((name) => join(dir, name))).toEqual([file]);
});
