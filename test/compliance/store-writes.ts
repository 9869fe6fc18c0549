import { createHash } from "node:crypto";
import { truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../src/base/index.ts";
import { findObject, openObjectStore, selfTestStore } from "../../src/objectstore/index.ts";
import { noMetrics } from "../../src/observability/index.ts";
import { tempDir } from "../support/base/temp-dir.ts";

const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };

/** Makes each kind of write to an S3 bucket that verifies SHA-256 checksums. Returns the keys. */
export async function writeInEveryWay(url: string): Promise<readonly string[]> {
  await using dir = await tempDir();
  await using store = await openObjectStore(url, deps);
  expect(await selfTestStore({ ...deps, store }, { selfTestTimeoutMs: 60_000 }, neverAborted)).toEqual({ state: "proven", message: "" });
  const sizes = { file: 5, parts: 64 * 1024 ** 2 + 1, signed: 5, copy: 5 };
  for (const key of ["file", "parts"] as const) {
    const file = join(dir.path, key);
    await writeFile(file, "12345");
    await truncate(file, sizes[key]);
    await store.put(key, { file, sizeBytes: sizes[key] }, neverAborted);
  }
  expect(await store.direct?.checksContent(neverAborted)).toBe(true);
  const sha256 = createHash("sha256").update("12345").digest("hex");
  const { url: signedUrl = "", headers = {} } = (await store.direct?.signUpload("signed", { sizeBytes: 5, sha256 }, 60_000)) ?? {};
  expect((await fetch(signedUrl, { method: "PUT", headers, body: "12345" })).status).toBe(200);
  expect(await store.direct?.copy("signed", "copy", 5, neverAborted)).toBe(true);
  for (const [key, sizeBytes] of Object.entries(sizes)) expect(await findObject(store, key, neverAborted)).toMatchObject({ sizeBytes });
  return Object.keys(sizes);
}
