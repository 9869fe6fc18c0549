import { expect, test, vi } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { LfsService } from "../../../src/lfs/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

test("a copy within one repository does not open its LFS store", async () => {
  await using dir = await tempDir();
  const openLfsStore = vi.fn(async () => undefined);
  const deps = { openLfsStore, clock: systemClock, random: systemRandom, logger: silentLogger };
  await using service = new LfsService({ inboxDir: dir.path, maxFileBytes: undefined }, deps);
  const name = { storageName: "default", relativePath: "a.git" };
  const pointers = async function* () {
    yield { oid: "0".repeat(64), size: 1 };
  };
  await service.copy(name, { ...name }, pointers(), neverAborted);
  expect(openLfsStore).not.toHaveBeenCalled();
});
