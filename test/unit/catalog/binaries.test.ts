import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { checkLoadable } from "../../../src/catalog/embedded/binaries.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

test.each([
  ["whose dynamic loader is missing, as on Alpine,", "#!/lib/no-such-loader.so\n"],
  ["whose loader misses a symbol", "#!/bin/sh\nexit 127\n"],
])("a PostgreSQL %s tells the user to set database.url", async (_case, program) => {
  await using dir = await tempDir();
  await mkdir(join(dir.path, "bin"));
  await writeFile(join(dir.path, "bin", "postgres"), program, { mode: 0o755 });
  await expect(checkLoadable(dir.path)).rejects.toMatchObject({
    code: "database_unavailable",
    message: expect.stringContaining("set database.url"),
  });
});
