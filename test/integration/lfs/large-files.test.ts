import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { largeFileCompliance } from "../../compliance/large-files.ts";
import { startLargeFileNode } from "../../support/lfs/large-file-scene.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { startS3Front } from "../../support/storage/s3-front.ts";

largeFileCompliance("a directory store", async () => ({ ...(await startLargeFileNode({})), throughNode: true }));

largeFileCompliance("a plain disk", async () => {
  const toml = (root: string) => {
    mkdirSync(join(root, "disk"));
    return `[[storage]]\nname = "default"\npath = "${join(root, "disk")}"\n`;
  };
  return { ...(await startLargeFileNode({ toml })), throughNode: true };
});

largeFileCompliance("a bucket", async () => {
  const front = await startS3Front({ store: new MemoryObjectStore(), checkContent: true });
  const node = await startLargeFileNode({ env: { GITALY_OBJECT_STORAGE_URL: front.url } });
  return {
    ...node,
    throughNode: false,
    [Symbol.asyncDispose]: async () => {
      await node[Symbol.asyncDispose]();
      await front[Symbol.asyncDispose]();
    },
  };
});
