import { createHash, randomBytes } from "node:crypto";
import { readdirSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { startLargeFileNode } from "../../support/lfs/large-file-scene.ts";

let node: Awaited<ReturnType<typeof startLargeFileNode>>;
beforeAll(async () => {
  node = await startLargeFileNode({ env: { GITALY_LFS_MAX_FILE_BYTES: "1MB" } });
  await node.create("a.git");
});
afterAll(async () => await node?.[Symbol.asyncDispose]());

const content = randomBytes(300_000);
const sha = (bytes: Uint8Array) => createHash("sha256").update(bytes).digest("hex");
const oid = sha(content);

interface Answer {
  readonly status: number;
  readonly headers: Headers;
  readonly body: {
    readonly message?: string;
    readonly objects?: { oid: string; error?: object; actions?: Record<string, { href: string; header?: Record<string, string> }> }[];
    readonly lock?: { id: string; owner: { name: string } };
    readonly locks?: { path: string }[];
    readonly ours?: object[];
    readonly theirs?: object[];
    readonly next_cursor?: string;
  };
}

async function ask(method: string, resource: string, body?: unknown, user?: string): Promise<Answer> {
  const headers = { ...(user ? { authorization: `Basic ${Buffer.from(`${user}:any`).toString("base64")}` } : {}) };
  const sent = body === undefined ? {} : { body: typeof body === "string" ? body : JSON.stringify(body) };
  const response = await fetch(`${node.url}/a.git/info/lfs/${resource}`, { method, headers, ...sent });
  expect(response.headers.get("content-type")).toBe("application/vnd.git-lfs+json");
  return { status: response.status, headers: response.headers, body: JSON.parse(await response.text()) as Answer["body"] };
}

const batch = (operation: string, objects: object[], user?: string) => ask("POST", "objects/batch", { operation, objects }, user);

test("a file that was uploaded once is not asked for again, and can be read in parts", async () => {
  const pointer = { oid, size: content.length };
  const [wanted] = (await batch("upload", [pointer], "ada")).body.objects ?? [];
  const { href = "", header = {} } = wanted?.actions?.["upload"] ?? {};
  expect(header["Authorization"]).toMatch(/^Basic /);
  expect((await fetch(href, { method: "PUT", body: content, headers: header })).status).toBe(200);
  expect((await batch("upload", [pointer])).body.objects).toEqual([pointer]);
  const [found] = (await batch("download", [pointer])).body.objects ?? [];
  const download = found?.actions?.["download"]?.href ?? "";
  const read = async (range: string) => {
    const response = await fetch(download, { headers: range ? { range } : {} });
    return { status: response.status, range: response.headers.get("content-range"), bytes: Buffer.from(await response.arrayBuffer()) };
  };
  expect(sha((await read("")).bytes)).toBe(oid);
  expect(await read("bytes=100-199")).toEqual({ status: 206, range: "bytes 100-199/300000", bytes: content.subarray(100, 200) });
  expect(await read("bytes=299990-")).toEqual({ status: 206, range: "bytes 299990-299999/300000", bytes: content.subarray(-10) });
  expect(await read("bytes=300000-")).toMatchObject({ status: 416, range: "bytes */300000" });
});

test("content that does not match its id is refused, and leaves nothing behind", async () => {
  const wrong = sha(Buffer.from("other"));
  const response = await fetch(`${node.url}/a.git/info/lfs/uploads/${wrong}/5`, { method: "PUT", body: "12345" });
  expect(response.status).toBe(400);
  expect(await response.json()).toEqual({ message: "the uploaded content does not match its SHA-256; upload it again" });
  expect((await fetch(`${node.url}/a.git/info/lfs/uploads/${wrong}/5`, { method: "PUT", body: "123456" })).status).toBe(400);
  expect(readdirSync(node.inboxDir)).toEqual([]);
  expect((await batch("download", [{ oid: wrong, size: 5 }])).body.objects).toMatchObject([{ oid: wrong, error: { code: 404 } }]);
});

test("an upload above the size limit is refused without a batch request too", async () => {
  const large = randomBytes(1_000_001);
  const response = await fetch(`${node.url}/a.git/info/lfs/uploads/${sha(large)}/${large.length}`, { method: "PUT", body: large });
  expect(await response.json()).toMatchObject({ message: "the LFS object is larger than this server allows (lfs.max_file_bytes)" });
  expect((await batch("download", [{ oid: sha(large), size: large.length }])).body.objects?.[0]?.error).toMatchObject({ code: 404 });
});

test("each bad entry of a batch gets its own error", async () => {
  const big = { oid: "a".repeat(64), size: 2_000_000 };
  const { status, body } = await batch("upload", [big, { oid: "../../x", size: 1 }, { oid, size: 1 }, { oid: "b".repeat(64), size: 1 }]);
  expect(status).toBe(200);
  expect(body.objects?.map(({ error, actions }) => error ?? Object.keys(actions ?? {}))).toEqual([
    { code: 422, message: "the LFS object is larger than this server allows (lfs.max_file_bytes)" },
    { code: 422, message: "not a valid SHA-256 and size" },
    { code: 422, message: "the size in the pointer differs from the LFS object's" },
    ["upload"],
  ]);
});

test("requests that no git-lfs sends get a sentence in its own form", async () => {
  expect(await ask("POST", "objects/batch", "{")).toMatchObject({ status: 400, body: { message: "the request is not JSON" } });
  expect(await ask("POST", "objects/batch", { operation: "steal", objects: [] })).toMatchObject({ status: 400 });
  expect(await ask("GET", "objects/batch")).toMatchObject({ status: 405 });
  expect(await ask("GET", "unknown")).toMatchObject({ status: 404 });
  expect(await ask("GET", `objects/${"0".repeat(64)}`)).toMatchObject({ status: 404 });
  const missing = await fetch(`${node.url}/none.git/info/lfs/locks`);
  expect([missing.status, await missing.json()]).toEqual([
    404,
    { message: "repository not found; create it with: gitaly repo create none.git" },
  ]);
});

test("a path has one lock, which its owner removes, or anybody with force", async () => {
  const first = await ask("POST", "locks", { path: "a.bin" }, "ada");
  expect(first).toMatchObject({ status: 201, body: { lock: { path: "a.bin", owner: { name: "ada" } } } });
  expect(await ask("POST", "locks", { path: "a.bin" }, "bob")).toMatchObject({
    status: 409,
    body: { lock: first.body.lock, message: "ada has locked this file already" },
  });
  await ask("POST", "locks", { path: "b.bin" }, "bob");
  const before = await ask("POST", "locks/verify", {}, "bob");
  expect([before.body.ours?.length, before.body.theirs?.length]).toEqual([1, 1]);
  const page = await ask("GET", "locks?limit=1");
  expect(page.body.locks).toHaveLength(1);
  const rest = await ask("GET", `locks?limit=1&cursor=${page.body.next_cursor}`);
  expect([...(page.body.locks ?? []), ...(rest.body.locks ?? [])].map(({ path }) => path).sort()).toEqual(["a.bin", "b.bin"]);
  expect(rest.body.next_cursor).toBeUndefined();
  const unlock = `locks/${first.body.lock?.id}/unlock`;
  expect(await ask("POST", unlock, {}, "bob")).toMatchObject({ status: 403 });
  expect(await ask("POST", unlock, { force: true }, "bob")).toMatchObject({ status: 200, body: { lock: { path: "a.bin" } } });
  expect(await ask("POST", unlock, { force: true }, "bob")).toMatchObject({ status: 404 });
  expect((await ask("GET", "locks?path=a.bin")).body.locks).toEqual([]);
});

test("of ten people who lock one path at once, one gets the lock", async () => {
  const answers = await Promise.all(Array.from({ length: 10 }, (_, i) => ask("POST", "locks", { path: "race" }, `user${i}`)));
  expect(answers.map(({ status }) => status).sort()).toEqual([201, ...Array.from({ length: 9 }, () => 409)]);
  expect(new Set(answers.map(({ body }) => body.lock?.owner.name)).size).toBe(1);
});
