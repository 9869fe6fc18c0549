import { randomBytes } from "node:crypto";
import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { type NewObject, objectIdOf } from "../../../src/git/index.ts";
import { Draft } from "../../../src/operations/write/index.ts";
import { pushRef } from "../../../src/repository/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { startServicesNode } from "../../support/grpc/services-node.ts";

const name = { storageName: "default", relativePath: "a.git" };
const idOf = (object: NewObject) => objectIdOf(object, "sha1");

/** The keys of `entries` are a mode and a name. */
function treeOf(entries: Record<string, string>): NewObject {
  const parts = Object.entries(entries).flatMap(([key, oid]) => [Buffer.from(`${key}\0`), Buffer.from(oid, "hex")]);
  return { type: "tree", content: Buffer.concat(parts) };
}

function commitOf(tree: string, parent?: string): NewObject {
  const person = "Ada <ada@example.com> 1700000000 +0000";
  const text = `tree ${tree}\n${parent ? `parent ${parent}\n` : ""}author ${person}\ncommitter ${person}\n\nOne\n`;
  return { type: "commit", content: Buffer.from(text) };
}

/** The ids that the pack for a new commit has, by what it was made with. */
async function packed(content: Buffer, copies: number): Promise<{ readonly wanted: readonly string[]; readonly found: readonly string[] }> {
  await using dir = await tempDir();
  await using node = await startServicesNode(dir.path, "n1");
  await node.storage.create("a.git", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  await using write = await node.deps.repositories().write(name, neverAborted);
  await using draft = await Draft.begin(write.base);
  const blob = await draft.add({ type: "blob", content });
  await draft.add({ type: "blob", content: Buffer.from("not reached") });
  const tree = await draft.add(treeOf(Object.fromEntries(Array.from({ length: copies }, (_, i) => [`100644 ${1_000_000 + i}`, blob]))));
  const commit = await draft.add(commitOf(tree));
  await write.keep(draft.pack(commit, [], neverAborted), neverAborted);
  await using version = await node.deps.repositories().open(name, neverAborted);
  const found: string[] = [];
  for await (const chunk of version.output({ command: "cat-file", flags: ["--batch-check", "--batch-all-objects"] }, neverAborted)) {
    found.push(...Buffer.from(chunk).toString().split("\n"));
  }
  return { wanted: [blob, tree, commit].sort(), found: found.filter(Boolean).map((line) => line.slice(0, 40)) };
}

test.each([
  ["a small file", Buffer.from("small\n"), 1],
  ["a directory of 150,000 files", Buffer.from("small\n"), 150_000],
  ["a file that is too large for the memory of the node", randomBytes(9 * 1024 ** 2), 1],
])("with %s, the pack of a new commit has all that the commit reaches, and nothing else", async (_what, content, copies) => {
  const { wanted, found } = await packed(content, copies);
  expect(found).toEqual(wanted);
});

test("a large commit may bring back an old tree with a fault that pushes may have", async () => {
  await using dir = await tempDir();
  await using node = await startServicesNode(dir.path, "n1");
  const ref = "refs/heads/main";
  await node.storage.create("a.git", { objectFormat: "sha1", head: ref }, neverAborted);
  const empty = treeOf({});
  const padded = treeOf({ "040000 a": idOf(empty) });
  const first = commitOf(idOf(padded));
  const second = commitOf(idOf(empty), idOf(first));
  const oldOid = idOf(second);
  await using before = await node.deps.repositories().write(name, neverAborted);
  await pushRef(before, { ref, oldOid: "0".repeat(40), newOid: oldOid }, [empty, padded, first, second], neverAborted);

  await using write = await node.deps.repositories().write(name, neverAborted);
  await using draft = await Draft.begin(write.base);
  const large = await draft.add({ type: "blob", content: randomBytes(9 * 1024 ** 2) });
  const newOid = await draft.add(commitOf(await draft.add(treeOf({ "100644 large": large, "40000 old": idOf(padded) })), oldOid));
  await pushRef(write, { ref, oldOid, newOid }, [], neverAborted, await draft.toPush(newOid, [oldOid], neverAborted));
  await using version = await node.deps.repositories().open(name, neverAborted);
  expect(version.refs.get(ref)?.oid).toBe(newOid);
});

test("a server-side commit over the size limit fails with that limit, and one that fsck rejects as a bad object", async () => {
  await using dir = await tempDir();
  await using node = await startServicesNode(dir.path, "n1");
  await node.storage.create("a.git", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const tree = treeOf({});
  const push = async (content: Uint8Array) => {
    await using write = await node.deps.repositories().write(name, neverAborted);
    const commit = { type: "commit", content } as const;
    await pushRef(write, { ref: "refs/heads/main", oldOid: "0".repeat(40), newOid: idOf(commit) }, [tree, commit], neverAborted);
  };
  const long = Buffer.concat([commitOf(idOf(tree)).content, Buffer.alloc(16 * 1024 ** 2, "a")]);
  await expect(push(long)).rejects.toMatchObject({ code: "limit_exceeded", message: expect.stringContaining("at most 16777216") });
  await expect(push(Buffer.from(`tree ${idOf(tree)}\n\nNo author\n`))).rejects.toMatchObject({ problem: "bad object" });
});

test("a server-side commit that gets no git permit fails with a retry time", async () => {
  await using dir = await tempDir();
  await using node = await startServicesNode(dir.path, "n1", { git: { maxChildren: 1, maxWaiting: 0 } });
  await node.storage.create("a.git", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  await using write = await node.deps.repositories().write(name, neverAborted);
  const input = new PassThrough();
  input.write("HEAD\n");
  const tree = treeOf({});
  const commit = commitOf(idOf(tree));
  const update = { ref: "refs/heads/main", oldOid: "0".repeat(40), newOid: idOf(commit) };
  let failure: unknown;
  for await (const _line of write.base.output({ command: "cat-file", flags: ["--batch-check"], input }, neverAborted)) {
    failure = await pushRef(write, update, [tree, commit], neverAborted).catch((error: unknown) => error);
    input.end();
  }
  expect(failure).toMatchObject({ code: "limit_exceeded", retryAfterMs: expect.any(Number) });
});
