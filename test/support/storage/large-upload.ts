import { createHash, randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import { join } from "node:path";
import { expect } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { digestOfObject, openObjectStore } from "../../../src/objectstore/index.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { tempDir } from "../base/temp-dir.ts";
import { startInterceptingFront } from "../http/intercepting-front.ts";
import { damageBody } from "./damaged-upload.ts";

/**
 * Stores a file of 65 MiB through a proxy that cuts the connection of the second part and damages the third, and checks the object. `address` is the loopback
 * server in `url`. Returns what `partOf` says about each request that carries a part.
 */
export async function checkLargeUpload(
  url: string,
  address: string,
  partOf: (request: IncomingMessage) => string | undefined,
): Promise<string[]> {
  const port = address.split(":").at(-1);
  const parts: string[] = [];
  await using front = await startInterceptingFront(Number(port), (request) => {
    const part = partOf(request);
    if (part === undefined) return false;
    if (parts.push(part) === 3) damageBody(request);
    if (parts.length !== 2) return false;
    request.socket.destroy();
    return true;
  });
  await using dir = await tempDir();
  const [file, content] = [join(dir.path, "large"), randomBytes(65 * 2 ** 20)];
  await writeFile(file, content);
  const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };
  await using store = await openObjectStore(url.replace(`:${port}`, `:${new URL(front.url).port}`), deps);
  await store.put("large", { file, sizeBytes: content.length }, neverAborted);
  expect(await digestOfObject(store, "large", neverAborted)).toBe(createHash("sha256").update(content).digest("hex"));
  expect((await store.list({ prefix: "" }, neverAborted)).objects).toHaveLength(1);
  return parts;
}
