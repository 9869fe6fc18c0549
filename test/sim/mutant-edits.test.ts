import { expect, test } from "vitest";
import { leaseMutants } from "./cluster/lease-mutants.ts";
import { notificationMutants } from "./cluster/notification-mutants.ts";
import { mutants } from "./storage/mutants.ts";
import { editedFiles } from "./storage/test-mutants.ts";

// Only the soak runs the mutants, so a change of their source text would otherwise go unnoticed until then.
test.each([...mutants, ...leaseMutants, ...notificationMutants])("the edits apply if $title", ({ edits }) => {
  expect([...editedFiles(edits).keys()]).not.toEqual([]);
});
