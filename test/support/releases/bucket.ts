// Nodes take read leases only on a bucket, so a fixture has one beside its directory store, as the file `bucket.json`.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { LeasedRepository } from "../cluster/leased-repository.ts";
import { withoutDatabase } from "../server/gitaly-process.ts";
import { MemoryObjectStore } from "../storage/memory-object-store.ts";
import { startS3Front } from "../storage/s3-front.ts";
import type { Build } from "./builds.ts";
import type { Additions, LeasedRecord } from "./fixture.ts";
import { shiftedClock } from "./shifted-clock.ts";

export interface Bucket extends AsyncDisposable {
  readonly url: string;
  /** Has the keys that nodes see. */
  readonly store: MemoryObjectStore;
}

/** An empty S3 bucket whose clock is `ageMs` behind. */
async function startBucket(ageMs: number): Promise<Bucket> {
  const now = () => Date.now() - ageMs;
  const store = new MemoryObjectStore({ now });
  const front = await startS3Front({ store, now });
  return { store, url: front.url.replace("/some/prefix", ""), [Symbol.asyncDispose]: () => front[Symbol.asyncDispose]() };
}

/** Serves the bucket that `storeLeases` saved in `dir`. */
export async function loadBucket(dir: string, ageMs: number): Promise<Bucket> {
  const bucket = await startBucket(ageMs);
  const saved = JSON.parse(readFileSync(join(dir, "bucket.json"), "utf8")) as Record<string, string>;
  for (const [key, base64] of Object.entries(saved)) await bucket.store.put(key, Buffer.from(base64, "base64"), neverAborted);
  return bucket;
}

/** Restores the `backup` in `dir` to a bucket, has two nodes in turn take a read lease there, and saves the bucket in `dir`. */
export async function storeLeases(build: Build, dir: string, ageMs: number): Promise<Additions["leases"]> {
  await using bucket = await startBucket(ageMs);
  const env = { ...shiftedClock(Date.now() - ageMs), ...withoutDatabase, GITALY_OBJECT_STORAGE_URL: bucket.url };
  await build.json(["store", "copy", join(dir, "backup"), "env:GITALY_OBJECT_STORAGE_URL"], env);

  const lease = async (path: string, end: NodeJS.Signals): Promise<LeasedRecord> => {
    await using node = build.serve(join(dir, `holder-${end}`), [], { ...env, GITALY_STORAGE_COMPACTIONS: "0" });
    const { grpc } = await node.ready();
    await using client = new GitalyClient({ addresses: grpc });
    // Reads alone make the node write a lease record.
    await new LeasedRepository(path).untilLeased(client);
    const history = await build.json<object>(["repo", "history", path, "--addr", `http://${grpc}`], env);
    await node.stop(end);
    return { path, history };
  };
  const leases = { drained: await lease("sha256.git", "SIGTERM"), killed: await lease("recreated.git", "SIGKILL") };

  const saved = [...bucket.store.objects].map(([key, { bytes }]) => [key, Buffer.from(bytes).toString("base64")]);
  writeFileSync(join(dir, "bucket.json"), JSON.stringify(Object.fromEntries(saved)));
  return leases;
}
