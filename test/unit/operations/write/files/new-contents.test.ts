import { expect, test } from "vitest";
import { objectIdOf } from "../../../../../src/git/index.ts";
import { NewContents } from "../../../../../src/operations/write/files/new-contents.ts";
import { readAll } from "../../../../support/base/read-all.ts";
import { tempDir } from "../../../../support/base/temp-dir.ts";

function contentsIn(path: string, options: ConstructorParameters<typeof NewContents>[1]): NewContents {
  return new NewContents({ base: { objectFormat: "sha1" } as never, quarantineDir: async () => path }, options);
}

test("a content that comes in many small pieces waits in a file, because each piece costs memory", async () => {
  await using dir = await tempDir();
  await using contents = contentsIn(dir.path, { maxHeldBytes: 10_000 });
  const text = "x".repeat(1000);
  for (const piece of ["", ...text]) await contents.add(Buffer.from(piece));
  const { oid, object } = await contents.finish();
  if (!("read" in object)) throw new Error("the content is in memory");
  expect(Buffer.concat(await readAll(object.read())).toString()).toBe(text);
  expect(oid).toBe(objectIdOf({ type: "blob", content: Buffer.from(text) }, "sha1"));
  await contents.add(Buffer.from(text));
  expect((await contents.finish()).object).toMatchObject({ content: Buffer.from(text) });
});

test("all contents of a commit together have a limit", async () => {
  await using dir = await tempDir();
  await using contents = contentsIn(dir.path, { maxBytes: 10 });
  await contents.add(Buffer.alloc(6));
  await contents.finish();
  await expect(contents.add(Buffer.alloc(6))).rejects.toMatchObject({ code: "limit_exceeded" });
});
