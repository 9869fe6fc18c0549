import { expect, test } from "vitest";
import { type BackupReader, neverAborted } from "../../../../../src/base/index.ts";
import { repairFromBackup } from "../../../../../src/grpc/services/cluster/repair-from-backup.ts";
import { readAll } from "../../../../support/base/read-all.ts";
import { repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

/** Runs a call whose repair reads four bytes of each key at once. */
function repairReading(keys: string[], replies: object[]) {
  const fixture = new ServicesFixture();
  const check = async (_name: unknown, { backup }: { backup: BackupReader }) => {
    const parts = await Promise.all(keys.map((key) => backup.read(key, 0, 4, neverAborted)));
    return { problems: [], repairs: parts.map((part) => String(part?.data)) };
  };
  async function* requests() {
    yield { repository: repositoryMessage("a.git") };
    for (const reply of replies) yield { reply };
  }
  const deps = { ...fixture.deps, repositories: () => ({ generations: { check } }) };
  return readAll(repairFromBackup(deps as never)(requests() as never, fixture.call()));
}

const found = (text: string, size = text.length) => ({ found: true, size: String(size), data: Buffer.from(text) });

test("each read gets the reply that is in its place in the stream", async () => {
  expect(await repairReading(["a", "b", "c"], [found("aaaa", 9), { found: false }, found("cc")])).toMatchObject([
    { query: { read: { key: "a", length: 4 } } },
    { query: { read: { key: "b" } } },
    { query: { read: { key: "c" } } },
    { result: { repairs: ["aaaa", "undefined", "cc"] } },
  ]);
});

test.each([
  ["too short", [found("a", 9)], "the wrong length"],
  ["too long", [found("aaaaa")], "the wrong length"],
  ["missing", [], "did not reply"],
])("a reply that is %s fails the call", async (_, replies, message) => {
  await expect(repairReading(["a"], replies)).rejects.toMatchObject({
    code: "invalid_argument",
    message: expect.stringContaining(message),
  });
});
