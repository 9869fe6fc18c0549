import { expect, test } from "vitest";
import { keys } from "../../../src/config/keys.ts";
import { configurationReference, referencePage } from "../../support/project/reference-pages.ts";

const pages = configurationReference();

test.each(Object.entries(pages))("docs/reference/%s is what the table of keys says", (name, text) => {
  const { committed, wanted } = referencePage(name, text);
  expect(committed).toBe(wanted);
});

test("every key has a row on one of the pages", () => {
  const rows = Array.from(
    Object.values(pages)
      .join("\n")
      .matchAll(/^\| `\[*([\w.-]+)\]*` \|/gm),
    ([, name]) => name,
  );
  expect(Object.keys(keys).filter((name) => !rows.includes(name))).toEqual([]);
});
