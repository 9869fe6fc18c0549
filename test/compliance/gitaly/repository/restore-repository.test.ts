import { mkdir, rm, stat, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, inject, test } from "vitest";
import { backupsOf, stateOf } from "../../../support/backup/backup-scene.ts";
import { refsOn } from "../../../support/git/git-remote.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { archiveOf, entry, storedHooks } from "../../../support/hooks/hook-archives.ts";

const service = "gitaly.RepositoryService";
const method = `${service}/RestoreRepository`;
const sink = inject("gitalyBackups");

onEachKindOfNode((node) => {
  const exists = async (request: object) => (await node.call(`${service}/RepositoryExists`, request)).exists;

  test("restores each backup of a chain, into a new repository and over an existing one", async () => {
    const repository = await node.create({ objectFormat: "OBJECT_FORMAT_SHA256" });
    const { commit, writeRef, backUp, restore } = backupsOf(node, repository);
    const states = new Map<string, object>();
    const keep = async (id: string) => {
      await backUp(id, { incremental: true });
      states.set(id, await stateOf(node, repository));
    };
    await keep("c-empty");
    await writeRef("refs/heads/topic", await commit("a"));
    await keep("b-first");
    await node.call("gitaly.RefService/DeleteRefs", { repository, refs: [Buffer.from("refs/heads/topic")] });
    await writeRef("refs/heads/topic/below", await commit("b"));
    await writeRef("HEAD", "refs/heads/topic/below");
    await node.call(`${service}/SetCustomHooks`, [{ repository, data: archiveOf(entry("custom_hooks/notes")) }]);
    await keep("a-last");

    for (const fields of [{}, { backupId: "unknown", useLatest: true }]) {
      const copy = await restore("-copy", fields);
      expect(await stateOf(node, copy)).toEqual(states.get("a-last"));
      expect(String(await storedHooks(node, copy))).toContain("custom_hooks/notes");
    }
    for (const backupId of ["b-first", "c-empty", "a-last"]) {
      expect(await stateOf(node, await restore("-copy", { backupId }))).toEqual(states.get(backupId));
    }
  });

  test("a repository that did not exist is not created", async () => {
    const repository = await node.create();
    await node.call(`${service}/RemoveRepository`, { repository });
    const { backUp, restore } = backupsOf(node, repository);
    await backUp("none");
    expect(await exists({ repository: await restore("", { backupId: "none" }) })).toBe(false);
  });

  test("a missing or damaged backup creates nothing and changes nothing", async () => {
    const { commit, backUp, restore, restoreRequest, filesDir, manifestsDir } = backupsOf(node, await node.create());
    await commit("a");
    expect((await node.failure(method, restoreRequest("", {}))).code).toBe(status.NOT_FOUND);
    await backUp("one");
    const existing = await restore("-existing");
    const before = await stateOf(node, existing);
    await commit("b");
    await backUp("two", { incremental: true });
    const expectFailure = async (fields: object, code: status) => {
      for (const suffix of ["-new", "-existing"]) expect((await node.failure(method, restoreRequest(suffix, fields))).code).toBe(code);
      expect(await exists(restoreRequest("-new", {}))).toBe(false);
      expect(await stateOf(node, existing)).toEqual(before);
    };
    await expectFailure({ backupId: "unknown" }, status.NOT_FOUND);
    await expectFailure({ referenceBackend: "REFERENCE_BACKEND_MVCC" }, status.INVALID_ARGUMENT);
    const bundle = join(sink, filesDir, "two/002.bundle");
    for (const damage of [
      async () => truncate(bundle, (await stat(bundle)).size - 30),
      () => rm(bundle),
      () => writeFile(join(sink, filesDir, "two/002.refs"), "half a li"),
      () => writeFile(join(sink, manifestsDir, "two.toml"), "steps = 1"),
    ]) {
      await damage();
      await expectFailure({ backupId: "two" }, status.DATA_LOSS);
    }
  });

  test("restores Gitaly's backups with an empty increment, of refs that moved meanwhile, and of history with a malformed author", async () => {
    const { restore, manifestsDir, filesDir } = backupsOf(node, await node.create());
    await using work = await TempRepo.create();
    await work.commit("a", "text");
    const person = "Nobody 1700000000 +0000";
    await writeFile(
      join(work.dir, "odd"),
      `tree ${await work.git("rev-parse", "HEAD^{tree}")}\nauthor ${person}\ncommitter ${person}\n\nOdd\n`,
    );
    const odd = await work.git("hash-object", "-w", "-t", "commit", "--literally", "odd");
    for (const ref of ["refs/heads/main", "refs/heads/moved", "refs/heads/later"]) await work.git("update-ref", ref, odd);
    for (const dir of [manifestsDir, filesDir]) await mkdir(join(sink, dir), { recursive: true });
    await work.git("bundle", "create", "-q", join(sink, filesDir, "b"), "--all");
    const lost = "1".repeat(40);
    await writeFile(join(sink, filesDir, "r"), `${odd} HEAD\n${lost} refs/heads/gone\n${odd} refs/heads/main\n${lost} refs/heads/moved\n`);
    await writeFile(join(sink, filesDir, "unchanged"), "# v2 git bundle\n\n");
    const steps = ["b", "unchanged"].map((bundle) => `[[steps]]\nbundle_path = '${filesDir}/${bundle}'\nref_path = '${filesDir}/r'\n`);
    const manifest = `object_format = 'sha1'\n${steps.join("")}`;
    await writeFile(join(sink, manifestsDir, "id.toml"), manifest);
    expect(await refsOn(node, await restore("-copy"))).toEqual({ "refs/heads/main": odd, "refs/heads/moved": odd });
  });
});
