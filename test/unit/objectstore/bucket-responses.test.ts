import { createHash } from "node:crypto";
import { truncate, writeFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { describe, expect, test } from "vitest";
import { CodedError, neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { openObjectStore } from "../../../src/objectstore/index.ts";
import { putMultipart } from "../../../src/objectstore/managed/put-multipart.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { listenHttp } from "../../support/http/stub-http.ts";

const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };
const content = Buffer.from("x");
const md5Of = (bytes: Uint8Array) => createHash("md5").update(bytes).digest("base64");
const urls = {
  S3: (url: string) => `s3://key:secret@bucket?endpoint=${url}`,
  Google: (url: string) => `gs://bucket?anonymous=true&endpoint=${url}`,
  Azure: (url: string) => `azblob://account:a2V5@container?protocol=http&domain=${new URL(url).host}`,
};
const xmlError = (code: string) => `<Error><Code>${code}</Code></Error>`;
const jsonError = (reason: string, message = "") => JSON.stringify({ error: { errors: [{ reason, message }] } });

/** A store whose server responds once it has a request's whole body. */
async function storeOn(name: keyof typeof urls, respond: (request: IncomingMessage, response: ServerResponse) => unknown) {
  const server = await listenHttp((request, response) => void buffer(request).then(() => respond(request, response)));
  const store = await openObjectStore(urls[name](server.url), deps, { maxAttempts: 2, retryDelayMs: 1, slowDownDelayMs: 1 });
  return {
    store,
    [Symbol.asyncDispose]: async () => {
      for (const resource of [store, server]) await resource[Symbol.asyncDispose]();
    },
  };
}

test.each([
  ["S3", "content-md5", xmlError("BadDigest")],
  ["Google", "x-goog-hash", jsonError("invalid", `Provided MD5 hash "a" doesn't match calculated MD5 hash "b".`)],
  ["Azure", "x-ms-blob-content-md5", xmlError("Md5Mismatch")],
] as const)("writes to %s carry %s, and are retried after a mismatch", async (name, header, mismatch) => {
  const sent: string[] = [];
  await using scene = await storeOn(name, ({ headers }, response) => {
    if (sent.push(`${headers[header]}`) % 2 === 1) return response.writeHead(400, { "content-type": "application/xml" }).end(mismatch);
    return response.writeHead(201).end(name === "Google" ? '{"size":"1"}' : "");
  });
  await scene.store.put("a", content, neverAborted);
  expect(await scene.store.createIfAbsent("b", content, neverAborted)).toEqual({ outcome: "created" });
  expect(sent).toEqual(Array(4).fill(expect.stringContaining(md5Of(content))));
});

test.each(["Google", "Azure"] as const)("a write is not acknowledged if %s reports another MD5", async (name) => {
  const md5Hash = md5Of(Buffer.from("y"));
  await using scene = await storeOn(name, (_, response) =>
    response.writeHead(201, { "content-md5": md5Hash }).end(name === "Google" ? JSON.stringify({ size: "1", md5Hash }) : ""),
  );
  await expect(scene.store.put("a", content, neverAborted)).rejects.toThrow("arrived damaged");
  expect(await scene.store.createIfAbsent("a", content, neverAborted)).toMatchObject({ outcome: "unknown" });
});

test.each([
  ["Google", jsonError("conditionNotMet"), { outcome: "occupied" }],
  ["Google", jsonError("orgPolicyConstraintFailed"), { refused: true, detail: expect.stringContaining("organization policy") }],
  ["Google", "", { outcome: "unknown" }],
  ["S3", xmlError("PreconditionFailed"), { outcome: "occupied" }],
  ["S3", "", { outcome: "occupied" }],
  ["S3", "<html><body>Precondition Failed</body></html>", { outcome: "occupied" }],
  ["S3", xmlError("OtherConstraint"), { outcome: "unknown" }],
  ["Azure", xmlError("LeaseIdMissing"), { outcome: "unknown" }],
] as const)("a 412 of %s with %j means %j", async (name, text, expected) => {
  await using scene = await storeOn(name, (_, response) => response.writeHead(412, { "content-type": "application/xml" }).end(text));
  expect(await scene.store.createIfAbsent("a", content, neverAborted)).toMatchObject(expected);
});

test("an object's age on Google survives a change of its storage class", async () => {
  const item = { name: "a", size: "1", timeCreated: "2026-01-01T00:00:00Z", updated: "2026-06-01T00:00:00Z" };
  await using scene = await storeOn("Google", ({ url = "" }, response) => {
    const wanted = Object.entries(item).filter(([field]) => url.includes(field));
    response.end(JSON.stringify({ kind: "storage#objects", items: [Object.fromEntries(wanted)] }));
  });
  expect((await scene.store.list({ prefix: "" }, neverAborted)).objects).toMatchObject([{ lastModifiedMs: Date.parse(item.timeCreated) }]);
});

describe("a resumable upload to Google", () => {
  const [mib, sizeBytes] = [2 ** 20, 33 * 2 ** 20];
  /** `script` has the response to each chunk: a status, or the MiB that are persisted. */
  const upload = async (script: (number | `${number} MiB`)[]) => {
    await using dir = await tempDir();
    const file = join(dir.path, "large");
    await writeFile(file, "");
    await truncate(file, sizeBytes);
    const hashes: unknown[] = [];
    await using scene = await storeOn("Google", ({ method, headers }, response) => {
      if (method === "POST") return response.setHeader("location", "http://localhost/session").end();
      hashes.push(headers["x-goog-hash"]);
      const step = script.shift() ?? 403;
      if (typeof step === "string") return response.writeHead(308, { range: `bytes=0-${Number.parseInt(step, 10) * mib - 1}` }).end();
      return response.writeHead(step).end(step === 400 ? xmlError("BadDigest") : JSON.stringify({ size: sizeBytes }));
    });
    await scene.store.put("a", { file, sizeBytes }, neverAborted);
    return hashes;
  };

  test("gets new retries whenever it advances, and only its last chunk carries the checksum", async () => {
    const hash = `md5=${md5Of(Buffer.alloc(sizeBytes))}`;
    expect(await upload([500, "30 MiB", 500, "32 MiB", 500, 200])).toEqual([undefined, undefined, hash, hash, hash, hash]);
  });

  test("does not get them for what it sends again after a mismatch", async () => {
    await expect(upload(["32 MiB", 400, "32 MiB", 400, "32 MiB", 200])).rejects.toThrow("arrived damaged");
  });
});

test("a multipart upload starts again if its parts were discarded, but not for ever", async () => {
  const lost = new CodedError("store_unavailable", "lost", { partsLost: true });
  const upload = async (losses: number) => {
    let sent = 0;
    const requests = {
      begin: async () => ({ key: "a", id: "", mark: "" }),
      send: async () => `${++sent}`,
      complete: () => (sent <= losses ? Promise.reject(lost) : Promise.resolve()),
      abort: () => {},
    };
    await putMultipart(requests, "file", 1, neverAborted);
    return sent;
  };
  expect(await upload(1)).toBe(2);
  await expect(upload(100)).rejects.toBe(lost);
});

describe("a probe finds what keeps deleted objects", () => {
  test.each([
    ["versions", "versioning"],
    ["softDeleted", "soft delete"],
    ["none", undefined],
  ])("on Google, with %s", async (filter, expected) => {
    await using scene = await storeOn("Google", ({ url = "" }, response) => {
      const items = url.includes(`${filter}=true`) ? [{ name: "a", size: 0, timeCreated: 0 }] : [];
      if (url.includes("softDeleted") && items.length === 0) return response.writeHead(400).end(jsonError("invalid"));
      return response.end(JSON.stringify({ kind: "storage#objects", size: 0, items }));
    });
    expect(await scene.store.probeRecovery?.("a", neverAborted)).toBe(expected);
  });

  test.each([
    ["versions", "<VersionId>1</VersionId>", "versioning"],
    ["deleted", "<Deleted>true</Deleted>", "soft delete"],
    ["none", "", undefined],
  ])("on Azure, with %s", async (include, element, expected) => {
    await using scene = await storeOn("Azure", ({ method, url = "" }, response) => {
      if (method !== "GET") return response.writeHead(method === "PUT" ? 201 : 202).end();
      const blob = url.includes(include) ? `<Blob><Name>a</Name>${element}<Properties/></Blob>` : "";
      return response.setHeader("content-type", "application/xml").end(`<EnumerationResults><Blobs>${blob}</Blobs></EnumerationResults>`);
    });
    expect(await scene.store.probeRecovery?.("a", neverAborted)).toBe(expected);
  });

  test.each([
    [{ "x-amz-delete-marker": "true", "x-amz-version-id": "1" }, "versioning"],
    [{}, undefined],
  ])("on S3, with %j", async (headers, expected) => {
    await using scene = await storeOn("S3", (_, response) => response.writeHead(204, headers).end());
    expect(await scene.store.probeRecovery?.("a", neverAborted)).toBe(expected);
  });
});
