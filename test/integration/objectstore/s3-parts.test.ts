import { createHash, randomBytes } from "node:crypto";
import { open } from "node:fs/promises";
import { join } from "node:path";
import { CreateMultipartUploadCommand, S3Client } from "@aws-sdk/client-s3";
import { expect, onTestFinished, test, vi } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { type ManagedStoreOptions, openObjectStore } from "../../../src/objectstore/index.ts";
import { type LogFields, noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { type S3Fault, startS3Front } from "../../support/storage/s3-front.ts";

let aheadMs = 0;
const clock = { ...systemClock, now: () => systemClock.now() + aheadMs };
const deps = { clock, random: systemRandom, metrics: noMetrics };
const mebibyte = 1024 ** 2;

/** A bucket, and a file of 70 MiB, which is uploaded in parts. `fault` decides about each request. */
async function setUp(fault: (method: string, part: number | undefined) => S3Fault | undefined, options: Partial<ManagedStoreOptions> = {}) {
  const dir = await tempDir();
  const file = join(dir.path, "pack");
  const sizeBytes = 70 * mebibyte + 3;
  await using handle = await open(file, "w");
  const block = randomBytes(mebibyte);
  for (let at = 0; at < sizeBytes; at += block.length) await handle.write(block, 0, Math.min(block.length, sizeBytes - at), at);
  const memory = new MemoryObjectStore();
  const sent: string[] = [];
  let allowed = false;
  const front = await startS3Front({
    store: memory,
    fault: (method, _key, part) => {
      sent.push(part === undefined ? method : `part ${part}`);
      return allowed ? undefined : fault(method, part);
    },
  });
  const warnings: unknown[] = [];
  const logger = { ...silentLogger, debug: (_: string, fields?: LogFields) => void warnings.push(fields?.["warning"]) };
  const store = await openObjectStore(front.url, { ...deps, logger }, { retryDelayMs: 1, ...options });
  const put = (signal = neverAborted) => store.put("pools/a/p/pack", { file, sizeBytes }, signal);
  const stored = async () => {
    const bytes = await store.get("pools/a/p/pack", 100 * mebibyte, neverAborted);
    return bytes && createHash("sha256").update(bytes).digest("hex");
  };
  const expected = createHash("sha256");
  for (let at = 0; at < sizeBytes; at += block.length) expected.update(block.subarray(0, Math.min(block.length, sizeBytes - at)));
  return {
    front,
    store,
    /** From now on, no request fails. */
    allow: () => {
      allowed = true;
    },
    sent,
    /** What the SDK's client has logged. */
    warnings,
    put,
    stored,
    digest: expected.digest("hex"),
    [Symbol.asyncDispose]: async () => {
      await store[Symbol.asyncDispose]();
      await front[Symbol.asyncDispose]();
      await dir[Symbol.asyncDispose]();
    },
  };
}

test("a large file is uploaded in parts, and only a part that fails is sent again", async () => {
  let failures = 0;
  await using s3 = await setUp((_, part) => (part === 3 && failures++ < 2 ? "reset" : undefined));
  await s3.put();
  expect(await s3.stored()).toBe(s3.digest);
  const parts = s3.sent.filter((name) => name.startsWith("part"));
  expect(parts.sort()).toEqual(["part 1", "part 2", "part 3", "part 3", "part 3", "part 4", "part 5"]);
  expect(s3.front.unfinished()).toEqual([]);
});

test("warnings of the S3 client go to the log, not to the console", async () => {
  const printed = (["log", "info", "warn", "error"] as const).map((name) => vi.spyOn(console, name).mockImplementation(() => {}));
  await using s3 = await setUp((_, part) => (part === 1 ? "error500" : undefined), { maxAttempts: 1 });
  await expect(s3.put()).rejects.toMatchObject({ code: "store_unavailable" });
  for (const spy of printed) {
    expect(spy).not.toHaveBeenCalled();
    spy.mockRestore();
  }
  expect(s3.warnings).toContainEqual(expect.stringContaining("non-retryable streaming request"));
});

test("an upload is complete even if the answer that says so is lost", async () => {
  let posts = 0;
  await using s3 = await setUp((method) => (method === "POST" && ++posts === 2 ? "lostReply" : undefined));
  await s3.put();
  expect(posts).toBe(3);
  expect(await s3.stored()).toBe(s3.digest);
});

test("an upload that fails leaves neither an object nor parts", async () => {
  await using s3 = await setUp((_, part) => (part === 5 ? "error403" : undefined));
  await expect(s3.put()).rejects.toMatchObject({ code: "store_unavailable", fields: { answer: "403 AccessDenied" } });
  await s3.store[Symbol.asyncDispose]();
  expect(s3.front.unfinished()).toEqual([]);
});

test("an upload that its caller gives up leaves no parts", async () => {
  const caller = new AbortController();
  await using s3 = await setUp((_, part) => {
    if (part !== 4) return undefined;
    caller.abort(new Error("the caller left"));
    return "hang";
  });
  await expect(s3.put(caller.signal)).rejects.toThrow("the caller left");
  await s3.store[Symbol.asyncDispose]();
  expect(s3.front.unfinished()).toEqual([]);
});

test("a part whose connection takes no more data is sent again, long before its time is up", async () => {
  let hung = false;
  await using s3 = await setUp(
    (_, part) => {
      if (part !== 2 || hung) return undefined;
      hung = true;
      return "deaf";
    },
    // Only the idle timeout can end the attempt within this test.
    { idleTimeoutMs: 300, requestTimeoutMs: 3_600_000 },
  );
  await s3.put();
  expect(hung).toBe(true);
  expect(await s3.stored()).toBe(s3.digest);
});

test("parts that a killed node left are removed once nobody has added any for a day", async () => {
  await using s3 = await setUp((method, part) => (part === 5 || method === "DELETE" ? "error403" : undefined));
  await expect(s3.put()).rejects.toMatchObject({ code: "store_unavailable" });
  await s3.store[Symbol.asyncDispose]();
  expect(s3.front.unfinished()).toHaveLength(1);
  s3.allow();
  await using later = await openObjectStore(s3.front.url, deps);
  for (const [hours, removed] of [
    [23, 0],
    [25, 1],
    [25, 0],
  ] as const) {
    aheadMs = hours * 3_600_000;
    expect(await later.removeStaleUploads?.(neverAborted)).toBe(removed);
  }
  aheadMs = 0;
  expect(s3.front.unfinished()).toEqual([]);
});

test("another application's idle upload outside the prefix is left alone", async () => {
  let laterMs = 0;
  const now = () => systemClock.now() + laterMs;
  await using front = await startS3Front({ store: new MemoryObjectStore(), now });
  const credentials = { accessKeyId: "test-key", secretAccessKey: "test-secret" };
  const other = new S3Client({ endpoint: front.endpoint, region: "us-east-1", forcePathStyle: true, credentials });
  onTestFinished(() => other.destroy());
  for (const Key of ["some/prefix/own", "some/prefix-2/foreign"])
    await other.send(new CreateMultipartUploadCommand({ Bucket: "test-bucket", Key }));

  laterMs = 25 * 3_600_000;
  await using store = await openObjectStore(front.url, { ...deps, clock: { ...systemClock, now } });
  // The second sweep finds nothing below its prefix, and so lists the whole bucket.
  for (const removed of [1, 0]) expect(await store.removeStaleUploads?.(neverAborted)).toBe(removed);
  expect(front.unfinished()).toEqual(["some/prefix-2/foreign"]);
});
