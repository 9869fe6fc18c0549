import { createHash, randomBytes } from "node:crypto";
import { afterAll, beforeAll, expect, test } from "vitest";
import { startLargeFileNode } from "../../support/lfs/large-file-scene.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { type S3Front, startS3Front } from "../../support/storage/s3-front.ts";

// Clients that upload to a bucket themselves, and may do anything there.
const store = new MemoryObjectStore();
let front: S3Front;
let node: Awaited<ReturnType<typeof startLargeFileNode>>;
beforeAll(async () => {
  front = await startS3Front({ store });
  node = await startLargeFileNode({ env: { GITALY_OBJECT_STORAGE_URL: front.url } });
  await node.create("a.git");
});
afterAll(async () => {
  await node?.[Symbol.asyncDispose]();
  await front?.[Symbol.asyncDispose]();
});

interface Action {
  readonly href: string;
  readonly header?: Record<string, string>;
}
interface BatchObject {
  readonly error?: { readonly code: number };
  readonly actions?: { readonly upload: Action; readonly verify: Action; readonly download: Action };
}

const pointerOf = (content: Uint8Array) => ({ oid: createHash("sha256").update(content).digest("hex"), size: content.length });
const keysOf = (kind: string) => [...store.objects.keys()].filter((key) => key.includes(`/${kind}/`));

async function ask(operation: string, pointer: object, url = node.url): Promise<BatchObject> {
  const body = JSON.stringify({ operation, objects: [pointer] });
  const response = await fetch(`${url}/a.git/info/lfs/objects/batch`, { method: "POST", body });
  return ((await response.json()) as { objects: BatchObject[] }).objects[0] ?? {};
}

async function upload(pointer: object, content: Uint8Array): Promise<Action> {
  const { actions } = await ask("upload", pointer);
  const { href = "", header = {} } = actions?.upload ?? {};
  expect(href.startsWith(front.endpoint)).toBe(true);
  expect((await fetch(href, { method: "PUT", headers: header, body: content })).status).toBe(200);
  return actions?.verify as Action;
}

const verify = ({ href }: Action, pointer: object) => fetch(href, { method: "POST", body: JSON.stringify(pointer) });

test("an upload counts only once a node has compared its content", async () => {
  const content = randomBytes(1000);
  const pointer = pointerOf(content);
  const action = await upload(pointer, content);
  expect(keysOf("files")).toEqual([]);
  expect((await verify(action, pointer)).status).toBe(200);
  expect((await verify(action, pointer)).status).toBe(200);
  expect(keysOf("files")).toHaveLength(2);
  expect(keysOf("uploads")).toEqual([]);
  expect((await ask("upload", pointer)).actions).toBeUndefined();
  const { href = "" } = (await ask("download", pointer)).actions?.download ?? {};
  expect(Buffer.from(await (await fetch(href)).arrayBuffer()).equals(content)).toBe(true);
});

test("damaged content of the right length is refused and removed, and the next upload is taken", async () => {
  const content = randomBytes(1000);
  const pointer = pointerOf(content);
  const refused = await verify(await upload(pointer, randomBytes(1000)), pointer);
  expect([refused.status, await refused.json()]).toEqual([
    400,
    { message: "the uploaded content does not match its SHA-256; upload it again" },
  ]);
  expect(keysOf("uploads")).toEqual([]);
  expect(await ask("download", pointer)).toMatchObject({ error: { code: 404 } });
  expect((await verify(await upload(pointer, content), pointer)).status).toBe(200);
});

test("an upload that its client never reported is found by the next one who asks for the file", async () => {
  const [first, second] = [randomBytes(1000), randomBytes(2000)];
  await upload(pointerOf(first), first);
  await upload(pointerOf(second), second);
  expect((await ask("download", pointerOf(first))).actions?.download).toBeDefined();
  expect((await ask("upload", pointerOf(second))).actions).toBeUndefined();
});

test("a client that reports an upload which never came is told so", async () => {
  const pointer = pointerOf(randomBytes(1000));
  const { actions } = await ask("upload", pointer);
  expect((await verify(actions?.verify as Action, pointer)).status).toBe(404);
});

test("a store that compares the content itself needs no second look", async () => {
  const own = new MemoryObjectStore();
  await using strict = await startS3Front({ store: own, checkContent: true });
  await using other = await startLargeFileNode({ env: { GITALY_OBJECT_STORAGE_URL: strict.url } });
  await other.create("a.git");
  const content = randomBytes(1000);
  const pointer = pointerOf(content);
  const { actions } = await ask("upload", pointer, other.url);
  const { href = "", header = {} } = actions?.upload ?? {};
  expect(href).toMatch(/SignedHeaders=[^&]*x-amz-checksum-sha256/);
  const put = async (body: Uint8Array) => (await fetch(href, { method: "PUT", headers: header, body })).status;
  expect(await put(randomBytes(1000))).toBe(400);
  expect(await put(content)).toBe(200);
  const reads = own.requests.filter(({ op, key }) => op === "get" && key.includes(pointer.oid)).length;
  expect((await verify(actions?.verify as Action, pointer)).status).toBe(200);
  expect(own.requests.filter(({ op, key }) => op === "get" && key.includes(pointer.oid))).toHaveLength(reads);
  expect([...own.objects.keys()].filter((key) => key.includes(`/${pointer.oid}`))).toHaveLength(2);
});
