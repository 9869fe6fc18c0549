import { writeFile } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import { join } from "node:path";
import { expect } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { openObjectStore } from "../../../src/objectstore/index.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { tempDir } from "../base/temp-dir.ts";
import { startInterceptingFront } from "../http/intercepting-front.ts";

/** Flips a bit of a request's body before a proxy forwards it. */
export function damageBody(request: IncomingMessage): void {
  request.once("data", (chunk: Buffer) => void chunk.writeUInt8(chunk.readUInt8(0) ^ 1));
}

/** Checks that small uploads survive a proxy that damages one attempt, and fail if it damages all. `address` is the server in `url`. */
export async function checkDamagedUploads(url: string, address: string): Promise<void> {
  const port = address.split(":").at(-1);
  let toDamage = 0;
  await using front = await startInterceptingFront(Number(port), (request) => {
    if (request.method !== "GET" && toDamage-- > 0) damageBody(request);
    return false;
  });
  await using dir = await tempDir();
  const [file, content] = [join(dir.path, "small"), Buffer.from("content")];
  await writeFile(file, content);
  const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };
  await using store = await openObjectStore(url.replace(`:${port}`, `:${new URL(front.url).port}`), deps, { retryDelayMs: 1 });
  for (const body of [content, { file, sizeBytes: content.length }]) {
    toDamage = 1;
    await store.put("once", body, neverAborted);
    expect(`${await store.get("once", 100, neverAborted)}`).toBe("content");
    toDamage = 100;
    await expect(store.put("always", body, neverAborted)).rejects.toThrow("arrived damaged");
  }
  const { outcome } = await store.createIfAbsent("created", content, neverAborted).catch(() => ({ outcome: "refused" }));
  expect(outcome).toMatch(/refused|unknown/);
}
