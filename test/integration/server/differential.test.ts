import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { sized, testSeed } from "../../support/project/soak.ts";
import { batchCounts } from "../../support/server/batch-counts.ts";
import { compareWithHttpBackend } from "../../support/server/differential/run.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

const { seeds, rounds } = sized({ ci: { seeds: 1, rounds: 2 }, soak: { seeds: 8, rounds: 5 } });

describe.each([
  { kind: "clustered", hooks: false, offset: 0 },
  { kind: "clustered", hooks: true, offset: 1 },
  { kind: "standalone", hooks: false, offset: 2 },
])("a $kind node, hooks: $hooks", ({ kind, hooks, offset }) => {
  let nodes: ServerFixture;
  let node: ServerNode;

  beforeAll(async () => {
    nodes = await ServerFixture.open();
    for (const name of ["pre-receive.d", "post-receive.d"]) {
      await mkdir(join(nodes.root, "hooks", name), { recursive: true });
      await writeFile(join(nodes.root, "hooks", name, "accept"), "#!/bin/sh\ncat >/dev/null\n", { mode: 0o755 });
    }
    const storage = join(nodes.root, "repositories");
    await mkdir(storage);
    const env = hooks ? { GITALY_HOOKS_CUSTOM_HOOKS_DIR: join(nodes.root, "hooks") } : {};
    node = await nodes.start(
      "n1",
      {},
      { env, ...(kind === "standalone" && { toml: `[[storage]]\nname = "default"\npath = "${storage}"\n` }) },
    );
    await node.server.whenReady(neverAborted);
  });
  afterAll(() => nodes?.[Symbol.asyncDispose]());

  test.each(Array.from({ length: seeds }, (_, i) => testSeed() + i))("equals git http-backend with seed %i", async (seed) => {
    const before = await batchCounts(node);
    const log = await compareWithHttpBackend(3 * seed + offset, rounds, async (format) => {
      await using client = new GitalyClient({ addresses: [node.server.info.grpc] });
      await client.repository.createRepository({
        repository: { storageName: "default", relativePath: `${seed}.git` },
        objectFormat: format === "sha1" ? "OBJECT_FORMAT_SHA1" : "OBJECT_FORMAT_SHA256",
      });
      return `http://${node.server.info.http}/${seed}.git`;
    });
    for (const outcome of ["[new branch]", "shallow update not allowed"]) {
      expect(log).toContain(outcome);
    }
    if (kind === "clustered") expect((await batchCounts(node)).batches).toBeGreaterThan(before.batches);
  });
});
