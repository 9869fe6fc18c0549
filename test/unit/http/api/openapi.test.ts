import { expect, test } from "vitest";
import { describeApi } from "../../../../src/http/api/index.ts";
import { referencePage } from "../../../support/project/reference-pages.ts";

test("docs/reference/openapi.json is what nodes serve", () => {
  const { committed, wanted } = referencePage("openapi.json", `${JSON.stringify(describeApi("/{repository}/-/api"), undefined, 2)}\n`);
  expect(committed).toBe(wanted);
});
