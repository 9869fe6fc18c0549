import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { neverAborted } from "../../../../../src/base/index.ts";
import type { VersionPin } from "../../../../../src/cache/index.ts";
import type { Git } from "../../../../../src/git/index.ts";
import { silentLogger } from "../../../../../src/observability/index.ts";
import { ScratchDirs } from "../../../../../src/repository/clustered/scratch-dirs.ts";
import { packsToStore } from "../../../../../src/repository/clustered/write/first-push.ts";
import type { WriteRequest } from "../../../../../src/repository/write/write-request.ts";
import { tempDir } from "../../../../support/base/temp-dir.ts";

test("a first push is stored as it arrived if the disk fails at its repack", async () => {
  await using dir = await tempDir();
  const pin = { generation: { path: "a.git", packs: [] }, objectFormat: "sha1" } as unknown as VersionPin;
  // The file is missing, so it cannot be linked.
  const pack = { packFile: join(dir.path, "missing.pack"), objectCount: 1000, content: { pack: Buffer.alloc(4 * 1024 ** 2) } };
  const commands = [{ ref: "refs/heads/main", oldOid: "0".repeat(40), newOid: "1".repeat(40) }];
  const scratch = new ScratchDirs({ quarantine: async () => ({ dir: dir.path, [Symbol.asyncDispose]: async () => {} }) });
  const warn = vi.fn();
  const deps = { git: {} as Git, logger: { ...silentLogger, warn }, scratch };
  const stored = await packsToStore(pin, { pack, commands } as unknown as WriteRequest, undefined, deps, neverAborted);
  expect(stored.map(({ packFile }) => packFile)).toEqual([pack.packFile]);
  expect(warn.mock.calls).toMatchObject([[expect.any(String), { error: { code: "ENOENT" } }]]);
});
