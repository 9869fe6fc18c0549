import { afterAll, beforeAll, describe } from "vitest";
import { hugeFileCompliance } from "../compliance/huge-file.ts";
import { largeFileCompliance } from "../compliance/large-files.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { startLargeFileNode } from "../support/lfs/large-file-scene.ts";
import { withoutDatabase } from "../support/server/gitaly-process.ts";
import { type RadosGateway, radosgwMissing, startRadosgw } from "../support/storage/radosgw.ts";

// Real signatures and a real copy inside the bucket. storage-radosgw.test.ts fails where the server is required and absent.
describe.skipIf(radosgwMissing() !== undefined)("Ceph's S3 server", () => {
  const cluster = new ScratchCluster(withoutDatabase);
  let rados: RadosGateway;
  beforeAll(async () => {
    rados = await startRadosgw();
  }, 240_000);
  afterAll(async () => {
    await cluster[Symbol.asyncDispose]();
    await rados?.[Symbol.asyncDispose]();
  }, 60_000);

  const env = () => ({ GITALY_OBJECT_STORAGE_URL: rados.url });
  largeFileCompliance("a bucket of radosgw", async () => ({ ...(await startLargeFileNode({ env: env() })), throughNode: false }));
  largeFileCompliance("a bucket of radosgw that clients cannot reach", async () => ({
    ...(await startLargeFileNode({
      env: { ...env(), GITALY_OBJECT_STORAGE_URL: `${rados.url}`.replace("/prefix", "/other"), GITALY_LFS_SIGNED_URLS: "false" },
    })),
    throughNode: true,
  }));
  hugeFileCompliance("a bucket of radosgw", cluster, () =>
    cluster.start("n1", [], { GITALY_OBJECT_STORAGE_URL: rados.url.replace("/prefix", "/huge") }),
  );
});
