import { expect, test } from "vitest";
import { CodedError, neverAborted, unknownCaller } from "../../../../src/base/index.ts";
import type { RefEntry, RefResult } from "../../../../src/refs/index.ts";
import { type Repositories, type RepositoryWrite, writeRef } from "../../../../src/repository/index.ts";
import type { WriteRequest } from "../../../../src/repository/write/write-request.ts";

const name = { storageName: "default", relativePath: "a.git" };
const oid = (digit: string) => digit.repeat(40);
const rejected = (reason: string): RefResult => ({ ref: "refs/heads/a", status: "rejected", problem: "other", reason });
const ok: RefResult = { ref: "refs/heads/a", status: "ok" };

/** Each write finds the next of `values` at the ref, and ends with the next of `results`. */
function scene(values: readonly string[], results: readonly RefResult[], walk: () => void = () => {}) {
  const pushes: WriteRequest[] = [];
  let writes = 0;
  const write = (): RepositoryWrite => {
    const value = values[writes] as string;
    const result = results[writes++] as RefResult;
    const entries: RefEntry[] = [{ name: "refs/heads/a", oid: value }];
    const base = {
      objectFormat: "sha1",
      head: "refs/heads/main",
      refs: { get: (ref: string) => entries.find((entry) => entry.name === ref), withPrefix: () => entries },
      describeObject: async (revision: string) => ({ oid: revision, type: "commit", sizeBytes: 1 }),
      output: () => {
        walk();
        return [];
      },
    };
    const commit = async (push: WriteRequest) => {
      pushes.push(push);
      return [result];
    };
    return { base, commit, [Symbol.asyncDispose]: async () => {} } as unknown as RepositoryWrite;
  };
  const run = (oldRevision?: string) =>
    writeRef(
      { write: async () => write() } as unknown as Repositories,
      name,
      { ref: "refs/heads/a", newRevision: oid("9"), oldRevision },
      neverAborted,
      unknownCaller,
    );
  return { run, pushes };
}

test("without an old value, the ref moves from wherever others have moved it meanwhile", async () => {
  const { run, pushes } = scene([oid("1"), oid("2")], [rejected("is at 2"), ok]);
  await run();
  expect(pushes.map(({ commands }) => commands[0]?.oldOid)).toEqual([oid("1"), oid("2")]);
  expect(pushes.every(({ origin }) => origin === "internal")).toBe(true);
});

test("if nobody has moved the ref, it is refused for another reason, which the caller gets", async () => {
  const { run, pushes } = scene([oid("1"), oid("1")], [rejected("locked"), rejected("locked")]);
  await expect(run()).rejects.toMatchObject({ code: "conflict", message: expect.stringContaining("locked") });
  expect(pushes).toHaveLength(2);
});

test("with an old value, the ref is tried once", async () => {
  const { run, pushes } = scene([oid("2")], [rejected("is at 2")]);
  await expect(run(oid("1"))).rejects.toMatchObject({ code: "conflict" });
  expect(pushes).toHaveLength(1);
});

test("a commit whose history is not complete gets no ref", async () => {
  const { run, pushes } = scene([oid("1")], [ok], () => {
    throw new CodedError("git_failed", "bad object");
  });
  await expect(run()).rejects.toMatchObject({ code: "failed_precondition" });
  expect(pushes).toEqual([]);
});

test("an outcome that nobody knows is called that", async () => {
  const { run } = scene([oid("1")], [{ ref: "refs/heads/a", status: "unknown", reason: "git died" }]);
  await expect(run()).rejects.toMatchObject({ code: "outcome_unknown" });
});
