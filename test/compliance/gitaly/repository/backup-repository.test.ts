import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { parse } from "smol-toml";
import { expect, inject, test } from "vitest";
import { backupsOf } from "../../../support/backup/backup-scene.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { archiveOf, entry } from "../../../support/hooks/hook-archives.ts";

const service = "gitaly.RepositoryService";
const sink = inject("gitalyBackups");
const read = (...path: string[]) => readFile(join(sink, ...path), "utf8");

onEachKindOfNode((node) => {
  test("writes Gitaly's layout, and increments that stock git applies in turn", async () => {
    const repository = await node.create();
    const { commit, backUp, filesDir, manifestsDir } = backupsOf(node, repository);
    const first = await commit("a");
    await backUp("full", { incremental: true });
    const second = await commit("b");
    await node.call(`${service}/SetCustomHooks`, [{ repository, data: archiveOf(entry("custom_hooks/notes")) }]);
    await backUp("more", { incremental: true });
    await backUp("same", { incremental: true });

    const step = (id: string, number: string) => ({
      bundle_path: `${filesDir}/${id}/${number}.bundle`,
      ref_path: `${filesDir}/${id}/${number}.refs`,
      custom_hooks_path: `${filesDir}/${id}/${number}.custom_hooks.tar`,
    });
    const [one, two, three] = [step("full", "001"), step("more", "002"), step("same", "003")];
    expect(parse(await read(manifestsDir, "same.toml"))).toEqual({
      empty: false,
      non_existent: false,
      object_format: "sha1",
      head_reference: "refs/heads/main",
      steps: [one, { ...two, previous_ref_path: one.ref_path }, { ...three, previous_ref_path: two.ref_path }],
    });
    expect(await read(manifestsDir, "+latest.toml")).toBe(await read(manifestsDir, "same.toml"));
    expect((await readdir(join(sink, filesDir, "full"))).sort()).toEqual(["001.bundle", "001.refs"]);
    expect(await read(two.ref_path)).toBe(`${second} HEAD\n${second} refs/heads/main\n`);
    expect(await read(two.custom_hooks_path)).toContain("custom_hooks/notes");

    await using work = await TempRepo.create();
    const fetchStep = ({ bundle_path }: typeof one) => work.git("fetch", "-q", join(sink, bundle_path), "+refs/*:refs/copy/*");
    await expect(fetchStep(two)).rejects.toThrow(first);
    for (const next of [one, two, three]) await fetchStep(next);
    expect(await work.git("rev-list", "refs/copy/heads/main")).toBe(`${second}\n${first}`);
  });

  test("an increment builds on the backup that the request names, below its prefix", async () => {
    const { commit, backUp, manifestsDir } = backupsOf(node, await node.create());
    await commit("a");
    const pathPrefix = "2026/12";
    for (const id of ["one", "two"]) await backUp(id, { pathPrefix });
    await backUp("three", { pathPrefix, incremental: true, latestBackupId: "one" });
    expect(parse(await read(pathPrefix, manifestsDir, "three.toml"))["steps"]).toMatchObject([
      { bundle_path: expect.stringMatching(/^2026\/12\/old\/.*\/one\/001\.bundle$/) },
      { bundle_path: expect.stringMatching(/\/three\/002\.bundle$/) },
    ]);
  });

  test("starts a full backup when a ref replaces the directory of an earlier one, which Gitaly could not restore", async () => {
    const repository = await node.create();
    const { commit, writeRef, backUp, manifestsDir } = backupsOf(node, repository);
    const oid = await commit("a");
    const stepsAfter = async (id: string) => {
      await backUp(id, { incremental: true });
      return parse(await read(manifestsDir, `${id}.toml`))["steps"];
    };
    await writeRef("refs/heads/topic/a", oid);
    await backUp("one");
    await node.call("gitaly.RefService/DeleteRefs", { repository, refs: [Buffer.from("refs/heads/topic/a")] });
    expect(await stepsAfter("two")).toHaveLength(2);
    await writeRef("refs/heads/topic", oid);
    expect(await stepsAfter("three")).toHaveLength(1);
  });

  test("refuses paths that leave the sink", async () => {
    const repository = await node.create();
    const good = { repository, vanityRepository: repository, backupId: "id" };
    for (const bad of [
      ...["", "..", "a/b", "a\nb"].map((backupId) => ({ backupId })),
      ...["../up", "/root", "a//b"].map((pathPrefix) => ({ pathPrefix })),
      ...[null, { ...repository, storageName: ".." }, { ...repository, relativePath: "../a" }].map((one) => ({ vanityRepository: one })),
    ]) {
      expect((await node.failure(`${service}/BackupRepository`, { ...good, ...bad })).code, JSON.stringify(bad)).toBe(
        status.INVALID_ARGUMENT,
      );
    }
  });
});
