import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ObjectDraft } from "../../../../src/git/objects/object-draft.ts";
import { TaskTracker } from "../../../../src/tasks/index.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";

const fileOf = ({ objectDir }: ObjectDraft, oid: string) => join(objectDir, oid.slice(0, 2), oid.slice(2));

test("a file that git has made for the same object stays as it is", async () => {
  await using dir = await tempDir();
  await using draft = await ObjectDraft.create(dir.path, "sha1", new TaskTracker("draft_removal", {}));
  const object = { type: "blob", content: Buffer.from("text\n") } as const;
  const file = fileOf(draft, await draft.add(object));
  await writeFile(file, "by git");
  await draft.add(object);
  expect(await readFile(file, "latin1")).toBe("by git");
});

test("all objects are read unless they are too many or too large, however well they compress", async () => {
  await using dir = await tempDir();
  await using draft = await ObjectDraft.create(dir.path, "sha1", new TaskTracker("draft_removal", {}));
  const objects = [0, 1].map((byte) => ({ type: "blob", content: Buffer.alloc(10_000, byte) }) as const);
  const expected = new Map(await Promise.all(objects.map(async (object) => [await draft.add(object), object] as const)));
  expect(await draft.readAll({ maxObjects: 2, maxBytes: 21_000 })).toEqual(expected);
  expect(await draft.readAll({ maxObjects: 1, maxBytes: 21_000 })).toBeUndefined();
  expect(await draft.readAll({ maxObjects: 2, maxBytes: 19_000 })).toBeUndefined();
});
