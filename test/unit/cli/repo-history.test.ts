import { expect, test } from "vitest";
import type { CliClient } from "../../../src/cli/client.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { fakeConnect } from "../../support/cli/fake-cluster.ts";

const moved = {
  name: Buffer.from("refs/heads/main"),
  oldOid: "1".repeat(40),
  newOid: "2".repeat(40),
  move: "REF_MOVE_UNSPECIFIED",
} as const;
const deleted = { ...moved, name: Buffer.from("refs/heads/a"), newOid: "" };
const push = { kind: "push", actor: "", node: "", writtenAtMs: "0", collected: false, omitsLosses: false };
const cluster: Partial<CliClient["cluster"]> = {
  async *listGenerations() {
    yield {
      changes: [
        { ...push, generation: "5", previousGeneration: "4", refs: [deleted, moved] },
        { ...push, generation: "4", previousGeneration: "3", refs: [{ ...moved, move: "REF_MOVE_FAST_FORWARD" }], omitsLosses: true },
        { ...push, generation: "2", previousGeneration: "0", refs: [deleted], kind: "remove" },
      ],
    };
  },
};

test("repo history says when an undo is partial or only a preview", async () => {
  const run = async (line: string) => (await runFakeCli(line, { deps: { connect: fakeConnect({ cluster }) } })).stdout;
  expect((await run("repo history a.git")).match(/^to .*$/gm)).toEqual([
    "to undo 5 in part (1 ref could not be compared): gitaly repo restore a.git --generation 4 --ref refs/heads/a",
    "to preview an undo of 4 (too many refs to check; choose those to restore with --ref): gitaly repo restore a.git --generation 3 --dry-run",
  ]);
  expect(JSON.parse(await run("repo history a.git --json"))).toMatchObject([
    { undo_extent: "partial" },
    { undo_extent: "preview" },
    { undo: null, undo_extent: null },
  ]);
});
