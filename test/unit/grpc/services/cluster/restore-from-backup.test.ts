import { expect, test } from "vitest";
import { restoreFromBackup } from "../../../../../src/grpc/services/cluster/restore-from-backup.ts";
import { readAll } from "../../../../support/base/read-all.ts";
import { repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const first = {
  ...{ repository: repositoryMessage("a.git"), sourcePath: "", generation: "0", refs: [] },
  ...{ dryRun: false, confirmedDigest: "", includePurged: false, reply: null },
};

test.each([
  ["no message", []],
  ["a source outside the storage", [{ ...first, sourcePath: "../b.git" }]],
  ["an empty ref name", [{ ...first, refs: [Buffer.alloc(0)] }]],
  ["a generation beyond the safe integers", [{ ...first, generation: "18446744073709551615" }]],
])("a call with %s is refused before the backup is read", async (_, messages) => {
  const fixture = new ServicesFixture();
  async function* requests() {
    yield* messages;
  }
  await expect(readAll(restoreFromBackup(fixture.deps)(requests(), fixture.call()))).rejects.toMatchObject({
    code: expect.stringMatching(/^invalid_(argument|path)$/),
  });
});
