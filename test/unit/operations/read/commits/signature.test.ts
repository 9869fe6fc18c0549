import { expect, test } from "vitest";
import { splitSignature } from "../../../../../src/operations/read/commits/signature.ts";

const tree = `tree ${"a".repeat(40)}\n`;
const split = (text: string, format: "sha1" | "sha256" = "sha1") => splitSignature(Buffer.from(text, "latin1"), format);

test("the signature of the repository's own format is taken, and no signature is part of what was signed", () => {
  const text = `${tree}gpgsig ONE\n one\ngpgsig-sha256 TWO\n \n two\nencoding x\n\ngpgsig in the \xe9 message\n`;
  const signedText = `${tree}encoding x\n\ngpgsig in the \xe9 message\n`;
  expect(split(text)).toEqual({ signature: "ONE\none", signedText });
  expect(split(text, "sha256")).toEqual({ signature: "TWO\n\ntwo", signedText });
  expect(split(`${tree}gpgsig-sha256 TWO\n\nm`)).toEqual({ signature: "TWO", signedText: `${tree}\nm` });
});

test.each(["", "\n", tree, `${tree}\nm`, `${tree}gpgsig-other x\n\nm`, `${tree}\n\ngpgsig x\n`])("%j has no signature", (text) => {
  expect(split(text)).toBeUndefined();
});

test("a commit with more header lines than are parsed counts as unsigned", () => {
  const commit = (lines: number) => Buffer.from(`gpgsig signature\n${"a b\n".repeat(lines - 1)}\nmessage\n`);
  expect([20_000, 20_001].map((lines) => splitSignature(commit(lines), "sha1")?.signature)).toEqual(["signature", undefined]);
});
