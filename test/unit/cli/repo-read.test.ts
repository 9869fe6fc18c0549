import { expect, test } from "vitest";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { fakeConnect } from "../../support/cli/fake-cluster.ts";

const repository = { storageName: "default", relativePath: "a.git" };

test("repo cat writes the bytes of a file as they come", async () => {
  const blob = { type: "BLOB" as const, oid: "1", size: "2", mode: 0o100644 };
  const connect = fakeConnect({
    commit: {
      treeEntry: async function* (request) {
        expect(request).toEqual({ repository, revision: Buffer.from("main"), path: Buffer.from("dir/a:b") });
        yield { ...blob, data: Buffer.from("on") };
        yield { ...blob, data: Buffer.from("e\n") };
      },
    },
  });
  expect(await runFakeCli("repo cat a.git main:dir/a:b", { deps: { connect } })).toMatchObject({ code: 0, stdout: "one\n" });
  expect(await runFakeCli("repo cat a.git main", { deps: { connect } })).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("REVISION:PATH"),
  });
});

test("repo cat says what a directory is", async () => {
  const connect = fakeConnect({
    commit: {
      treeEntry: async function* () {
        yield { type: "TREE", oid: "1", size: "2", mode: 0o40000, data: Buffer.alloc(0) };
      },
    },
  });
  const { code, stderr } = await runFakeCli("repo cat a.git main:dir", { deps: { connect } });
  expect([code, stderr]).toEqual([1, expect.stringContaining("this is a tree, not a file")]);
});
