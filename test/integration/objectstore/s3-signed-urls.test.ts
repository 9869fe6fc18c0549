import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { downloadOf } from "../../../src/lfs/batch.ts";
import { openObjectStore } from "../../../src/objectstore/index.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { openPublicObjects } from "../../../src/storage/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };
afterEach(() => vi.unstubAllEnvs());

test("a signed URL states the time that temporary credentials have left, and they are renewed early", async () => {
  await using dir = await tempDir();
  const issue = (seconds: number) => {
    const Expiration = new Date(Date.now() + seconds * 1000);
    return writeFile(join(dir.path, "issued"), JSON.stringify({ Version: 1, AccessKeyId: "key", SecretAccessKey: "secret", Expiration }));
  };
  await issue(600);
  await writeFile(join(dir.path, "config"), `[default]\ncredential_process = cat ${join(dir.path, "issued")}\n`);
  for (const name of ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_PROFILE"]) vi.stubEnv(name, undefined);
  vi.stubEnv("AWS_EC2_METADATA_DISABLED", "true");
  vi.stubEnv("AWS_CONFIG_FILE", join(dir.path, "config"));
  vi.stubEnv("AWS_SHARED_CREDENTIALS_FILE", join(dir.path, "none"));
  await using store = await openObjectStore("s3://bucket?endpoint=http://127.0.0.1:1", deps);
  const download = async () => {
    const args = [{ oid: "0", size: 1 }, { key: "a", sizeBytes: 1 }, store, {}] as unknown as Parameters<typeof downloadOf>;
    const { href = "", expires_in } = (await downloadOf(...args)).actions?.download ?? {};
    return [expires_in, Number(new URL(href).searchParams.get("X-Amz-Expires"))];
  };
  // Loads the credentials, and needs no more time than they have.
  expect(await store.direct?.signDownload("a", 1000)).not.toHaveProperty("expiresInMs");
  await issue(7200);
  for (const seconds of await download()) expect(seconds).toBeCloseTo(575, -2);
  await expect.poll(download).toEqual([3600, 3600]);
  const packs = openPublicObjects("http://127.0.0.1:1", { ...deps, store });
  const sign = (minMs: number) => packs.sign("p", { name: "a.pack", sizeBytes: 1 }, 86_400_000, neverAborted, minMs);
  expect(await sign(3_600_000)).toContain("a.pack");
  await expect(sign(10_800_000)).rejects.toMatchObject({ code: "store_unavailable" });
});
