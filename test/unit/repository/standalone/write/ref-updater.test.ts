import { expect, test } from "vitest";
import { silentLogger } from "../../../../../src/observability/index.ts";
import { RefUpdater } from "../../../../../src/repository/standalone/write/ref-updater.ts";
import { refViewOf } from "../../../../support/git/git-fixture.ts";

const commands = ["a", "b"].map((name) => ({ ref: `refs/heads/${name}`, oldOid: "0".repeat(40), newOid: "1".repeat(40) }));
const view = { objectFormat: "sha1", head: "refs/heads/main", symbolicRefs: new Map(), refs: refViewOf([]) } as const;

/** Git's transactions end as listed, and then the disk is full. */
function update(...failures: readonly (object | undefined)[]) {
  const left = [...failures];
  const move = async () => (left.length > 0 ? left.shift() : Promise.reject(new Error("disk full")));
  const target = { relativePath: "a.git", repository: { read: async () => view } };
  const request = { origin: "operation", commands, atomic: false, pack: undefined } as const;
  return new RefUpdater(target as never, request, { move } as never, { logger: silentLogger } as never).run(view);
}

test("an error fails a push only while none of its refs has moved", async () => {
  const locked = { reason: "b.lock exists", partly: false };
  await expect(update(locked)).rejects.toThrow("disk full");
  expect([...(await update(locked, undefined)).values()]).toMatchObject([{ status: "ok" }]);
});
