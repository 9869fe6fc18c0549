import { expect, test } from "vitest";
import { fingerprintOf, similarity } from "../../../../../src/operations/read/licenses/license-texts.ts";

test("owners, case, punctuation and line ends do not count; words and their order do", () => {
  const text = "Copyright (c) 2020 Ada\n\nPermission is granted, free of charge.\nNo warranty.";
  const like = (other: string) => similarity(fingerprintOf(text), fingerprintOf(other));
  expect(like("COPYRIGHT 1999 Grace Hopper\r\npermission is granted free\r\nof charge - no WARRANTY")).toBe(1);
  expect(like("Permission is granted, free of charge.")).toBeGreaterThan(0.5);
  expect(like("Permission is granted, free of charge.")).toBeLessThan(1);
  expect(like("warranty no charge of free granted is permission")).toBeLessThan(0.2);
  expect(like("")).toBe(0);
  expect(similarity(fingerprintOf(""), fingerprintOf(""))).toBe(0);
});
