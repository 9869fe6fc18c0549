import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { writeZip } from "../../../../../src/operations/read/archives/write-zip.ts";
import { readAll } from "../../../../support/base/read-all.ts";
import { readZip } from "../../../../support/base/read-zip.ts";

const header = (path: string, sizeBytes: number) => {
  return {
    ...{ type: "file" as const, path, linkTarget: "", mode: 0o644, modifiedSeconds: 1_700_000_001, sizeBytes },
    blocks: Buffer.alloc(0),
  };
};

async function* chunksOf(content: Buffer) {
  for (let at = 0; at < content.length; at += 50_000) yield content.subarray(at, at + 50_000);
}

test("small and large files keep their order and their content", async () => {
  const contents = Array.from({ length: 40 }, (_, at) => (at % 9 === 4 ? randomBytes(300_000) : Buffer.alloc(at * 100, `${at} `)));
  const files = async function* () {
    for (const [at, content] of contents.entries()) {
      yield { header: header(`file ${at}`, content.length), sizeBytes: content.length, content: chunksOf(content) };
    }
  };
  const zip = Buffer.concat(await readAll(writeZip(files(), () => "a comment")));
  const { files: found, comment } = readZip(zip);
  expect(comment).toBe("a comment");
  expect(found.map(({ path }) => path)).toEqual(contents.map((_, at) => `file ${at}`));
  expect(found.every(({ content }, at) => contents[at]?.equals(Buffer.from(content, "latin1")))).toBe(true);
  expect(new Set(found.map(({ modified }) => modified))).toEqual(new Set([1_700_000_001]));
});
