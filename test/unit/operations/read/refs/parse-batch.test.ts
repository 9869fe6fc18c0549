import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { parseBatch } from "../../../../../src/operations/read/refs/object-dates.ts";
import { TempRepo } from "../../../../support/git/temp-repo.ts";
import { collect } from "../../../../support/grpc/services-fixture.ts";

test("objects are read from git's output in pieces of any size, each with the start of its content", async () => {
  await using work = await TempRepo.create();
  await work.commit("a", "0123456789\n");
  await work.commit("empty", "");
  const names = ["HEAD:a", "HEAD:empty", "none", "HEAD:a"];
  const output = execFileSync("git", ["cat-file", "--batch", "--buffer"], { cwd: work.dir, input: `${names.join("\n")}\n` });
  const [a, empty] = [await work.git("rev-parse", "HEAD:a"), await work.git("rev-parse", "HEAD:empty")];
  const blob = { name: a, object: { type: "blob", sizeBytes: 11, content: Buffer.from("01234") } };
  const expected = [blob, { name: empty, object: { type: "blob", sizeBytes: 0, content: Buffer.alloc(0) } }, { name: "none" }, blob];
  for (const size of [1, 7, 1000]) {
    const pieces = (async function* () {
      for (let at = 0; at < output.length; at += size) yield output.subarray(at, at + size);
    })();
    expect(await collect(parseBatch(pieces, 5))).toEqual(expected);
  }
});
