import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { refsOf, refsOn } from "../../../support/git/git-remote.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.CleanupService/ApplyBfgObjectMapStream";

onEachKindOfNode((node) => {
  test("deletes the internal refs at rewritten commits and their children, but only for a valid map", async () => {
    await using work = await TempRepo.create();
    const [kept, old, child] = [await work.commit("a", "1"), await work.commit("a", "2"), await work.commit("a", "3")];
    const [tree, blob] = (await work.git("rev-parse", "HEAD^{tree}", "HEAD:a")).split("\n");
    const stays = { "refs/heads/main": child, "refs/keep-around/kept": kept, "refs/notes/x": old, "refs/tags/v1": old };
    const goes = { "refs/keep-around/old": old, "refs/merge-requests/1/merge": child, "refs/tmp/x": old };
    for (const [ref, oid] of Object.entries({ ...stays, ...goes })) await work.git("update-ref", ref, oid);
    const repository = await node.publish(work);
    const [one, two] = ["1", "2"].map((digit) => digit.repeat(40));
    const map = Buffer.from(`old${" ".repeat(38)}new\n${kept} ${kept}\n${old} ${one}\n${one} ${tree}\r\n${two} ${blob}\n${one} ${two}`);

    for (const [end, message] of [
      ["\nnonsense", "object map invalid at line 6"],
      [`\n${one} main`, "invalid new object ID at line 6"],
    ] as const) {
      const requests = [{ repository, objectMap: map }, { objectMap: Buffer.from(end) }];
      expect(await node.failure(method, requests)).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
    expect(await refsOn(node, repository)).toEqual(await refsOf(work));

    const responses = await node.messages(method, [{ repository, objectMap: map.subarray(0, 150) }, { objectMap: map.subarray(150) }]);
    expect(responses.flatMap(({ entries }) => entries)).toEqual([
      { type: "COMMIT", oldOid: old, newOid: one },
      { type: "TREE", oldOid: one, newOid: tree },
      { type: "BLOB", oldOid: two, newOid: blob },
      { type: "UNKNOWN", oldOid: one, newOid: two },
    ]);
    expect(await refsOn(node, repository)).toEqual(stays);
  });

  test("an endless line is an invalid argument", async () => {
    const repository = await node.create();
    const objectMap = Buffer.alloc(3 * 1024 ** 2, "a");
    const failure = { code: status.INVALID_ARGUMENT, message: "a line of the request is too long" };
    expect(await node.failure(method, Array(6).fill({ repository, objectMap }))).toMatchObject(failure);
  });
});
