import { expect, test } from "vitest";
import { highlightLines } from "../../../../src/http/ui/text/highlight.ts";

test("an element that goes over several lines is closed in each of them", () => {
  expect(highlightLines("a.ts", "/* one\n   <two> */ let a\n")).toEqual([
    '<span class="hl-comment">/* one</span>',
    '<span class="hl-comment">   &lt;two&gt; */</span> <span class="hl-keyword">let</span> a',
    "",
  ]);
});

test("the language comes from the end of the name, the name or the first line", () => {
  const names = ["a.py", "Dockerfile", "CMakeLists.txt", "run"];
  for (const name of names) expect(highlightLines(name, "#!/usr/bin/env python3\n# x\n")?.[1]).toMatch(/hl-comment/);
  expect(highlightLines("run", "# x\n")).toBeUndefined();
  expect(highlightLines("a.unknown", "x")).toBeUndefined();
});
