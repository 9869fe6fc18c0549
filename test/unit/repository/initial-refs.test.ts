import { expect, test } from "vitest";
import { maxPushChanges } from "../../../src/git/index.ts";
import { initialRefs } from "../../../src/repository/initial-refs.ts";
import { refUpdate } from "../../support/storage/scratch-storage.ts";

const branches = (count: number) => Array.from({ length: count }, (_, i) => refUpdate(`${i} 0 1`));

test("a new repository may have more refs than a push", async () => {
  const { refs } = await initialRefs(branches(maxPushChanges + 1), "sha1");
  expect(refs?.size).toBe(maxPushChanges + 1);
});
