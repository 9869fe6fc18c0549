import { expect, test } from "vitest";
import { PackLineages } from "../../../src/cache/pack-lineages.ts";

/** Generation `n`, whose packs have one letter each. */
function generation(n: number, packs: string, options: { repoId?: string; graph?: string } = {}) {
  const artifact = (name: string) => ({ name, sizeBytes: 1 });
  return {
    repoId: options.repoId ?? "one",
    n,
    digest: `${options.repoId} ${n}`,
    packs: [...packs].map((name) => ({ pack: artifact(`${name}.pack`), index: artifact(`${name}.idx`), objectCount: 1 })),
    commitGraph: options.graph === undefined ? undefined : artifact(options.graph),
  };
}

test.each([
  ["new packs", generation(2, "ab"), generation(5, "abcd"), true],
  ["the same packs", generation(2, "ab"), generation(3, "ab"), true],
  ["the first packs of an empty repository", generation(1, ""), generation(2, "a"), true],
  ["an older generation of the line", generation(5, "abcd"), generation(3, "ab"), true],
  ["merged packs", generation(2, "abc"), generation(3, "xc"), false],
  ["a pack that was dropped at the end", generation(2, "abc"), generation(3, "ab"), false],
  ["packs of before a merge", generation(3, "xc"), generation(2, "abc"), false],
  ["another commit-graph", generation(2, "a"), generation(3, "ab", { graph: "g" }), false],
  ["a fork with the same packs", generation(2, "a"), generation(2, "a", { repoId: "two" }), false],
])("after a generation, %s: does the line go on?", (_, seen, next, goesOn) => {
  const lines = new PackLineages();
  const key = lines.keyOf(seen);
  expect(lines.keyOf(next) === key).toBe(goesOn);
});
