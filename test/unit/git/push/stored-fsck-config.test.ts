import { expect, test } from "vitest";
import { storedFsckConfig } from "../../../../src/git/push/fsck-flags.ts";

test("git fsck accepts what the operator lets a push bring, unless its own setting says otherwise", () => {
  const pushed = { duplicateEntries: "ignore", badTimezone: "error", missingEmail: "warn" } as const;
  expect(storedFsckConfig(pushed, { MISSINGEMAIL: "error" })).toMatchObject({
    "fsck.duplicateentries": "ignore",
    "fsck.badtimezone": "ignore",
    "fsck.missingemail": "error",
  });
  expect(storedFsckConfig({}, {})).not.toHaveProperty(["fsck.duplicateentries"]);
});
