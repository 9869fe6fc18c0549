import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.CommitService/CommitLanguages";

/** Files with the language under which they count. */
const files: Readonly<Record<string, readonly [string, string?]>> = {
  "main.c": ["int main(void) { return 0; }\n", "C"],
  "plain.h": ["int f(void);\n", "C"],
  "class.h": ["namespace a {\nclass B {};\n}\n", "C++"],
  "app.m": ["#import <UIKit/UIKit.h>\n@implementation A\n@end\n", "Objective-C"],
  "sum.m": ["function y = f(x)\ny = x;\n", "MATLAB"],
  run: ["#!/usr/bin/env python3.11\nprint(1)\n", "Python"],
  Rakefile: ["task :x\n", "Ruby"],
  "page.html": ["<p>\n", "HTML"],
  "forced.txt": ["a\n", "Haskell"],
  "shown/data.json": ["{}\n", "JSON"],
  "hidden/a.go": ["package a\n"],
  "vendor/a.go": ["package a\n"],
  "vendor/own/a.go": ["package own\n", "Go"],
  "docs/a.js": ["1\n"],
  "data.json": ["{}\n"],
  "text.md": ["# Title\n"],
  LICENSE: ["free\n"],
  "empty.rs": [""],
};
const attributes = `forced.txt linguist-language=haskell
shown/* linguist-detectable
hidden/* -linguist-detectable
vendor/own/* -linguist-vendored
`;

onEachKindOfNode((node) => {
  test("the languages of a commit, the largest first, with the attributes of its files", async () => {
    await using work = await TempRepo.create();
    for (const [path, [content]] of Object.entries({ ...files, ".gitattributes": [attributes] as const })) {
      await mkdir(join(work.dir, path, ".."), { recursive: true });
      await writeFile(join(work.dir, path), content);
    }
    await work.git("add", "-A");
    await work.git("commit", "-q", "-m", "Files");
    const repository = await node.publish(work);
    const expected = new Map<string, number>();
    for (const [content, language] of Object.values(files)) {
      if (language !== undefined) expected.set(language, (expected.get(language) ?? 0) + content.length);
    }
    const total = [...expected.values()].reduce((sum, size) => sum + size, 0);
    const { languages } = await node.call(method, { repository });
    expect(Object.fromEntries(languages.map(({ name, bytes }: Message) => [name, Number(bytes)]))).toEqual(Object.fromEntries(expected));
    for (const { name, share } of languages) expect(share).toBeCloseTo((100 * (expected.get(name) as number)) / total, 3);
    expect(languages.map(({ bytes }: Message) => Number(bytes))).toEqual([...expected.values()].sort((a, b) => b - a));
    expect(languages.find(({ name }: Message) => name === "C")).toMatchObject({ color: "#555555", languageId: "41" });
    expect(await node.call(method, { repository })).toEqual({ languages });
  });

  test("a short name means a branch rather than a tag", async () => {
    await using work = await TempRepo.create();
    await work.commit("a.rb", "puts 1\n");
    await work.git("tag", "v1");
    await work.git("checkout", "-q", "-b", "v1");
    await work.git("rm", "-q", "a.rb");
    await work.commit("a.go", "package a\n");
    const repository = await node.publish(work);
    const names = async (revision: string) =>
      (await node.call(method, { repository, revision: Buffer.from(revision) })).languages.map(({ name }: Message) => name);
    expect([await names("v1"), await names("refs/tags/v1")]).toEqual([["Go"], ["Ruby"]]);
  });

  test("an empty repository has no languages; an unknown revision is an error", async () => {
    const repository = await node.create();
    expect(await node.call(method, { repository })).toEqual({ languages: [] });
    expect(await node.failure(method, { repository, revision: Buffer.from("none") })).toMatchObject({ code: status.INTERNAL });
    expect(await node.failure(method, { repository, revision: Buffer.from("-x") })).toMatchObject({ code: status.INVALID_ARGUMENT });
  });
});
