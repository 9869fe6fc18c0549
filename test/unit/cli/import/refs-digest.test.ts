import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { refsDigest } from "../../../../src/cli/repo/import/plan.ts";

test("the digest in an import's record keeps its stored form: sorted refs, then symbolic refs", () => {
  const refs = new Map(Object.entries({ "refs/heads/z": "2", "refs/heads/m": "1" }));
  const symbolicRefs = new Map([["refs/heads/a", "refs/heads/m"]]);
  const lines = "1 refs/heads/m\n2 refs/heads/z\nrefs/heads/m refs/heads/a\n";
  expect(refsDigest({ refs, symbolicRefs })).toBe(createHash("sha256").update(lines).digest("hex").slice(0, 32));
});
