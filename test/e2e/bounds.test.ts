import { mkdtempSync, readdirSync } from "node:fs";
import { type ClientRequest, request } from "node:http";
import { connect } from "node:http2";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { frameOf } from "../../src/grpc/server/wire/message-reader.ts";
import { TempRepo } from "../support/git/temp-repo.ts";
import * as inputs from "../support/grpc/oversized-requests.ts";
import { sized } from "../support/project/soak.ts";
import {
  type GitalyProcess,
  gitaly,
  type ReadyFacts,
  removeDataDirs,
  startGitaly,
  withoutDatabase,
} from "../support/server/gitaly-process.ts";

// One node with a small heap gets every input that a client can make large, deep or numerous.
const { commitOf, nestedTrees, pushInput, rawObject, sendGrpcInput, sendInput } = inputs;
const mebibyte = 1024 ** 2;
const root = mkdtempSync(join(tmpdir(), "bounds-"));
let node: GitalyProcess;
let facts: ReadyFacts;

const urlOf = (path: string) => `http://${facts.http}/${path}`;
const command = async (...args: string[]) =>
  expect(await gitaly([...args, "--addr", `http://${facts.grpc}`], { env: withoutDatabase })).toMatchObject({ code: 0 });

async function reservedBytes(): Promise<number> {
  const metrics = await (await fetch(urlOf("metrics"))).text();
  return Number(/^gitaly_request_memory_bytes\S* (\S+)$/m.exec(metrics)?.[1]);
}

beforeAll(async () => {
  // Without compaction, only requests add to the store.
  node = startGitaly(join(root, "n1"), [], {
    ...withoutDatabase,
    GITALY_STORAGE_COMPACTIONS: "0",
    NODE_OPTIONS: "--max-old-space-size=512",
  });
  facts = await node.ready();
  await Promise.all(["kept.git", "served.git"].map((path) => command("repo", "create", path)));
});

afterAll(async () => {
  await node[Symbol.asyncDispose]();
  await removeDataDirs(root);
});

describe("a request over a limit is rejected with the limit, and stores nothing", () => {
  const blob = rawObject("blob", "stored");
  // The deepest tree that a push may have. It is stored, so a later push can nest it with few objects.
  const deepest = nestedTrees(2049, blob);
  const stored = deepest.at(-1) as inputs.RawObject;
  const deeper = inputs.treeWith("d", stored);
  const tooDeep = "at most 2048 levels";
  let before: unknown;

  /** The packs and ref tables in the store, and the refs. */
  async function state() {
    const files = readdirSync(join(node.dataDir, "objects"), { recursive: true, encoding: "utf8" }).filter((file) =>
      /\.(pack|refs)$/.test(file),
    );
    return { files: files.sort(), refs: await (await fetch(urlOf("kept.git/info/refs?service=git-upload-pack"))).text() };
  }

  beforeAll(async () => {
    const { text } = await sendInput(urlOf("kept.git"), pushInput(["refs/heads/main"], [blob, ...deepest, commitOf(stored)]));
    expect(text).toContain("ok refs/heads/main");
    before = await state();
    expect(before).toMatchObject({ files: expect.arrayContaining([expect.stringMatching(/\.pack$/)]) });
  });

  const hidden = () => {
    const parent = commitOf(deeper);
    return pushInput(["refs/heads/x"], [deeper, parent, commitOf(stored, "tip", parent)]);
  };
  const tagged = rawObject("tag", `object ${deeper.oid}\ntype tree\ntag x\ntagger A <a@example.com> 1 +0000\n\nm\n`);

  test.each<[string, () => inputs.HttpInput, string]>([
    ["100,001 refs", () => inputs.manyRefs(100_001), "at most 100000 refs"],
    ["deep ref names", () => inputs.deepRefs(400, 2000), "at most 64 components"],
    ["a long ref name", () => inputs.manyRefs(1, `refs/heads/${"x".repeat(5000)}`), "at most 4096 bytes"],
    ["push options", () => inputs.manyPushOptions(1001), "at most 1000 push options"],
    ["a deep tree", () => inputs.deepTree(sized({ ci: 5000, soak: 60_000 })), tooDeep],
    ["one level above a stored tree", () => pushInput(["refs/heads/x"], [deeper, commitOf(deeper)]), tooDeep],
    ["a deep tree in the history of a push", hidden, tooDeep],
    ["a deep tree as the value of a ref", () => pushInput(["refs/tags/x"], [deeper]), tooDeep],
    ["a deep tree behind a tag", () => pushInput(["refs/tags/x"], [deeper, tagged]), tooDeep],
    ["a long commit message", () => inputs.longCommitMessage(sized({ ci: 17, soak: 70 }) * mebibyte), "at most 16777216 for each commit"],
    ["a compressed request of 135 MiB", () => inputs.longPrefixes(135 * mebibyte), "at most 134217728 bytes"],
    ["16 MiB of empty JSON objects", () => inputs.emptyJsonObjects(16 * mebibyte), "at most 600000 values"],
    ["2,000 paths of 2,000 directories", () => inputs.deepPaths(2000, 2000), "at most 2000000 components"],
    ["52,000 new directories", () => inputs.deepPaths(26, 2000), "at most 50000 directories"],
    ["an LFS batch", () => inputs.lfsBatch(1001), "at most 1000 objects"],
    ["4 MiB of empty objects in an LFS batch", () => inputs.emptyLfsObjects(4 * mebibyte), "at most 20000 values"],
  ])("%s", async (_what, input, limit) => {
    expect((await sendInput(urlOf("kept.git"), input())).text.slice(0, 20_000)).toContain(limit);
    expect(await state()).toEqual(before);
  });

  test("two million items in a gRPC message", async () => {
    const response = await sendGrpcInput(facts.grpc, inputs.emptyRepeatedFields(2_000_000, "kept.git"));
    expect(response).toEqual({ status: 8, text: expect.stringContaining("at most 200000 fields") });
    expect(await state()).toEqual(before);
  });

  test("git prints the limit", async () => {
    await using work = await TempRepo.create();
    await work.commit("a.txt", "one\n");
    const options = Array.from({ length: 1001 }, (_, at) => `--push-option=${at}`);
    const withOptions = await work.tryGit("push", ...options, urlOf("kept.git"), "main:other");
    expect(withOptions.stderr).toContain("at most 1000 push options");
    const deep = await work.tryGit("push", urlOf("kept.git"), `main:refs/heads${"/d".repeat(63)}`);
    expect(deep.stderr).toContain("at most 64 components");
    expect(await state()).toEqual(before);
  });
});

test("requests within the limits are served, and what they stored can be listed, forked and cloned", async () => {
  const url = urlOf("served.git");
  const refs = sized({ ci: 10_000, soak: 100_000 });
  expect(await sendInput(url, inputs.deepPaths(sized({ ci: 2, soak: 24 }), 2000))).toMatchObject({ status: 201 });
  expect(await sendInput(url, inputs.deepPaths(sized({ ci: 2000, soak: 100_000 }), 0))).toMatchObject({ status: 201 });
  const pushes = [inputs.deepTree(2048), inputs.deepRefs(100, 64), inputs.longCommitMessage(15 * mebibyte), inputs.manyRefs(refs)];
  for (const push of pushes) expect((await sendInput(url, push)).text).toMatch(/^000eunpack ok\n(?!.*ng refs)/s);
  // More prefixes than the node keeps: all refs are listed.
  for (const input of [inputs.longPrefixes(8 * mebibyte), inputs.manyPrefixes(70_000)]) {
    expect((await sendInput(url, input)).text.match(/ refs\/heads\/many\//g)).toHaveLength(refs);
  }
  const branch = (await (await fetch(`${url}/-/api/commit/long-message`)).json()) as { id: string };
  expect((await sendInput(url, inputs.manyHaves(sized({ ci: 5000, soak: 500_000 }), branch.id))).text).toContain("packfile\n");
  await command("repo", "fork", "served.git", "fork.git");
  await using work = await TempRepo.create();
  await work.git("fetch", "-q", urlOf("fork.git"), "main", "deep-tree", "long-message");
});

test("unfinished requests exhaust the memory budget, small requests still pass, and the budget comes back", async () => {
  const url = urlOf("kept.git");
  const { path, headers, body } = inputs.longJsonString(15 * mebibyte);
  const open: ClientRequest[] = [];
  const session = connect(`http://${facts.grpc}`).on("error", () => {});
  try {
    const call = session.request({ ":method": "POST", ":path": "/gitaly.RefService/DeleteRefs", "content-type": "application/grpc" });
    call.on("error", () => {}).write(frameOf(Buffer.alloc(4_000_000)).subarray(0, -1));
    await expect.poll(reservedBytes).toBeGreaterThan(3_900_000);
    // Together these would take more than the heap.
    const rejected = await new Promise<unknown>((resolve) => {
      for (let count = 0; count < 12; count++) {
        const unfinished = request(`${url}/${path}`, { method: "POST", headers, agent: false }, (response) => {
          resolve([response.statusCode, response.headers["retry-after"]]);
        });
        unfinished.on("error", () => {}).write(body);
        open.push(unfinished);
      }
    });
    expect(rejected).toEqual([429, "5"]);
    expect((await sendInput(url, inputs.manyRefs(1))).text).toContain("ok refs/heads/many/0");
  } finally {
    for (const unfinished of open) unfinished.destroy();
    session.destroy();
  }
  await expect.poll(reservedBytes).toBe(0);
  expect(node.child.exitCode).toBeNull();
});
