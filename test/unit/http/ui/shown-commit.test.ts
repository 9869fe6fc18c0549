import { expect, test } from "vitest";
import { plainText } from "../../../../src/http/ui/layout/plain-text.ts";
import { RelativeTime } from "../../../../src/http/ui/layout/relative-time.tsx";
import { formatCommit } from "../../../../src/http/ui/repository/history/formatted-commit.ts";
import { toCommit } from "../../../../src/operations/read/index.ts";

const head = "tree 1\nauthor A <a@x> 10 +0100\ncommitter C <c@x> 20 +0000\n";
const show = (text: string) => formatCommit(toCommit({ oid: "1", content: Buffer.from(text, "latin1") }, undefined));

test("the subject is the first line", () => {
  expect(show(`${head}\n Fix  this \r\n\n\nBody\n\nMore\n\n`)).toMatchObject({
    ...{ subject: "Fix this", body: "Body\n\nMore", isTruncated: false, signature: undefined },
    ...{ author: { name: "A", email: "a@x", seconds: 10, timezone: "+0100" }, committer: { name: "C" } },
  });
});

test("a message of any size and any bytes can be shown", () => {
  expect(show("")).toMatchObject({ subject: "(no message)", body: "", author: { name: "nobody" }, parents: [] });
  const long = show(`${head}\n${"\xff".repeat(5_000_000)}`);
  expect(long.isTruncated).toBe(true);
  expect(long.subject.length + long.body.length).toBeLessThan(40_000);
});

test("the encoding that a commit names counts, unless nobody knows it", () => {
  expect(show(`${head}encoding ISO-8859-1\n\nCaf\xe9\n`).subject).toBe("Café");
  expect(show(`${head}encoding no-such\n\nCaf\xc3\xa9\n`).subject).toBe("Café");
});

test("characters that hide or reorder text become visible", () => {
  expect(plainText("a\u202eb\u0007c\u200bd\te\n")).toBe("a[U+202E]b[U+0007]c[U+200B]d\te\n");
  expect(plainText("👩‍🚀 שלום")).toBe("👩‍🚀 שלום");
});

test.each([
  [0, "just now"],
  [-90, "1 minute ago"],
  [-3 * 86_400, "3 days ago"],
  [2 * 3600, "in 2 hours"],
])("a time %i seconds away is %j", (seconds, text) => {
  expect(String(RelativeTime({ seconds: 1_700_000_000 + seconds, timezone: "+0100", nowMs: 1_700_000_000_000 }))).toContain(
    `>${text}</time>`,
  );
});

test("a commit may have any date", () => {
  const shown = [Number.NaN, undefined, 2 ** 53, 8_639_999_999_999].map((seconds) =>
    String(RelativeTime({ seconds, timezone: "-9999", nowMs: 0 })),
  );
  expect(shown.map((text) => text.includes("no date"))).toEqual([true, true, true, false]);
});
