import { createHash, randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { uploadFile } from "../../../src/storage/artifacts/artifacts.ts";
import { artifactKey, parseArtifactName } from "../../../src/storage/records/keys.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";

const scope = { poolId: "a".repeat(32), repoId: "b".repeat(32), gcEpoch: 1, txid: "c".repeat(32) };

test.each([0, 100, 64 * 1024, 600 * 1024])("a file of %i bytes is stored whole, under its digest", async (sizeBytes) => {
  await using dir = await tempDir();
  const file = join(dir.path, "pack");
  const bytes = randomBytes(sizeBytes);
  await writeFile(file, bytes);
  const store = new MemoryObjectStore();
  const artifact = await uploadFile(store, scope, "pack", file, neverAborted);
  expect(artifact.sizeBytes).toBe(sizeBytes);
  expect(parseArtifactName(artifact.name)?.sha256).toBe(createHash("sha256").update(bytes).digest("hex"));
  const stored = await store.get(artifactKey(scope.poolId, artifact.name), sizeBytes, neverAborted);
  expect(stored && bytes.equals(stored)).toBe(true);
});
