import { expect, test } from "vitest";
import { type Code, CodedError } from "../../../../src/base/index.ts";
import { gitNames, lfsNames, resolveName } from "../../../../src/policy/admission/resolve-name.ts";

const named = (relativePath: string) => ({ storageName: "default", relativePath });

test.each([
  ["a", ["a", "a.git"], ["a", "a.git"]],
  ["a.git", ["a.git"], ["a.git", "a"]],
  ["g/.git", ["g/.git"], ["g/.git"]],
])("%s can mean %j to git and %j to git-lfs", (path, git, lfs) => {
  expect(gitNames(named(path))).toEqual(git.map(named));
  expect(lfsNames(named(path))).toEqual(lfs.map(named));
});

/** The name and the error that a read of `a` gets. */
async function outcome(refusals: Record<string, Code | undefined>, existing: readonly string[]): Promise<string> {
  const resolved = await resolveName(gitNames(named("a")), "read", {
    authorize: async ({ repository }) => {
      const code = refusals[repository?.relativePath ?? ""];
      if (code) throw new CodedError(code, "no");
      return {};
    },
    exists: async ({ relativePath }) => existing.includes(relativePath),
  });
  return `${resolved.name.relativePath} ${"refusal" in resolved ? (resolved.refusal as CodedError).code : "allowed"}`;
}

test("the outcome never depends on whether a refused name exists", async () => {
  const verdicts = [undefined, "permission_denied", "unauthenticated", "node_unavailable"] as const;
  for (const exact of verdicts) {
    for (const appended of verdicts) {
      const refusals = { a: exact, "a.git": appended };
      for (const existing of [["a"], ["a.git"], ["a", "a.git"]] as const) {
        const visible = existing.filter((name) => refusals[name] === undefined);
        expect(await outcome(refusals, existing), JSON.stringify({ refusals, existing })).toBe(await outcome(refusals, visible));
      }
    }
  }
});

test("an anonymous client is asked for credentials instead of getting a public repository of the other name", async () => {
  expect(await outcome({ a: "unauthenticated" }, ["a", "a.git"])).toBe("a unauthenticated");
  expect(await outcome({ "a.git": "unauthenticated" }, ["a.git"])).toBe("a unauthenticated");
  expect(await outcome({ "a.git": "unauthenticated" }, ["a", "a.git"])).toBe("a allowed");
});
