import { expect, test } from "vitest";
import { storedFsckConfig } from "../../../../src/git/push/fsck-flags.ts";

test("git fsck accepts what the operator lets a push bring, unless its own setting says otherwise", () => {
  const pushedObjects = { duplicateEntries: "ignore", badTimezone: "error", missingEmail: "warn" } as const;
  expect(storedFsckConfig("accepted", { pushedObjects, storedObjects: { MISSINGEMAIL: "error" } })).toMatchObject({
    "fsck.duplicateentries": "ignore",
    "fsck.badtimezone": "ignore",
    "fsck.missingemail": "error",
  });
  expect(storedFsckConfig("harmless", { pushedObjects, storedObjects: {} })).not.toHaveProperty(["fsck.duplicateentries"]);
});
