import { expect, test } from "vitest";
import { systemRandom } from "../../../../src/base/index.ts";
import { StorageDirectory } from "../../../../src/repository/standalone/storage-directory.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";

test("a storage takes reads and writes while it is checked again", async () => {
  await using dir = await tempDir();
  const storage = new StorageDirectory({ name: "default", path: dir.path }, systemRandom);
  await storage.probe();
  const looking = storage.probe();
  expect(storage.status).toMatchObject({ readable: true, writeable: true });
  expect(() => storage.checkWriteable()).not.toThrow();
  await looking;
  expect(storage.status).toMatchObject({ readable: true, writeable: true });
});
