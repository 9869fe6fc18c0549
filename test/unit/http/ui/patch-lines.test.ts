import { expect, test } from "vitest";
import { patchLines } from "../../../../src/http/ui/repository/diffs/patch-lines.ts";
import { changedSpan, linePairs } from "../../../../src/http/ui/repository/diffs/patch-table.tsx";

const patch = `@@ -8,4 +8,5 @@ function f() {
 same
-old 1
-old 2
+new 1
+new 2
+new 3
 end
\\ No newline at end of file
`;

test("lines have the numbers that they have in the file", () => {
  expect(patchLines(Buffer.from(patch))).toEqual([
    { kind: "heading", text: "function f() {" },
    { kind: "same", text: "same", oldNumber: 8, newNumber: 8 },
    { kind: "removed", text: "old 1", oldNumber: 9 },
    { kind: "removed", text: "old 2", oldNumber: 10 },
    { kind: "added", text: "new 1", newNumber: 9 },
    { kind: "added", text: "new 2", newNumber: 10 },
    { kind: "added", text: "new 3", newNumber: 11 },
    { kind: "same", text: "end", oldNumber: 11, newNumber: 12 },
    { kind: "note", text: "No newline at end of file" },
  ]);
});

test("what looks like a heading inside a file is a line of it", () => {
  const lines = patchLines(Buffer.from("@@ -1 +1 @@\n-@@ -5 +5 @@\n+++ b/file\n"));
  expect(lines.map(({ kind, text }) => [kind, text])).toEqual([
    ["heading", ""],
    ["removed", "@@ -5 +5 @@"],
    ["added", "++ b/file"],
  ]);
});

test("carriage returns are shown only if some lines have none", () => {
  const texts = (text: string) => patchLines(Buffer.from(`@@ -1 +1 @@\n${text}`)).map((line) => line.text);
  expect(texts("-a\r\n+b\r\n")).toEqual(["", "a", "b"]);
  expect(texts("-a\r\n+a\n")).toEqual(["", "a\r", "a"]);
});

test("removed lines stand beside the added lines that follow them", () => {
  const pairs = linePairs(patchLines(Buffer.from(patch)));
  expect(pairs.map(({ before, after }) => [before?.text, after?.text])).toEqual([
    ["function f() {", "function f() {"],
    ["same", "same"],
    ["old 1", "new 1"],
    ["old 2", "new 2"],
    [undefined, "new 3"],
    ["end", "end"],
    ["No newline at end of file", "No newline at end of file"],
  ]);
});

test.each([
  ["const total = 1;", "const total = 2;", "1", "2"],
  ["call(first)", "call(first, second)", "", ", second"],
  ["let count = old;", "let counter = old;", "count", "counter"],
  ["a 👍 b c d", "a 👎 b c d", "👍", "👎"],
])("the changed part of %j and %j is whole words", (before, after, removed, added) => {
  const part = changedSpan(before, after);
  expect(before.slice(part?.before.start, part?.before.end)).toBe(removed);
  expect(after.slice(part?.after.start, part?.after.end)).toBe(added);
});

test("lines with little in common have no changed part", () => {
  expect(changedSpan("return undefined;", "throw new Error(text);")).toBeUndefined();
});
