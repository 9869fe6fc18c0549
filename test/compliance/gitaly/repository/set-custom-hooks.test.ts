import { execFileSync } from "node:child_process";
import { readFile, readlink, stat, symlink } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { archiveOf, entry, storedHooks } from "../../../support/hooks/hook-archives.ts";
import { writeHook } from "../../../support/hooks/hook-scenes.ts";

const [get, set] = ["gitaly.RepositoryService/GetCustomHooks", "gitaly.RepositoryService/SetCustomHooks"];
const namesIn = (input: Buffer) => execFileSync("tar", ["-t"], { input, encoding: "utf8" }).trim().split("\n");

onEachKindOfNode((node) => {
  test("hooks come back with their content, modes and links, and a later archive replaces them", async () => {
    await using from = await TempRepo.create({ init: false });
    await using to = await TempRepo.create({ init: false });
    const long = `custom_hooks/update.d/${"größe-".repeat(20)}`;
    await writeHook(from.dir, "custom_hooks/pre-receive", "exit 0");
    await writeHook(from.dir, long, "exit 1", 0o640);
    await writeHook(from.dir, "elsewhere", "exit 1");
    await symlink(`../${long}`, join(from.dir, "custom_hooks/update"));
    const data = execFileSync("tar", ["-c", "--format=pax", "custom_hooks", "elsewhere"], { cwd: from.dir });
    const repository = await node.create();
    expect(await node.messages(get, { repository })).toEqual([]);
    await node.call(set, [{ repository, data: data.subarray(0, 700) }, { data: data.subarray(700) }]);
    execFileSync("tar", ["-xp"], { cwd: to.dir, input: await storedHooks(node, repository) });
    for (const path of ["custom_hooks/pre-receive", long]) {
      const read = async (dir: string) => [await readFile(join(dir, path), "utf8"), (await stat(join(dir, path))).mode];
      expect(await read(to.dir)).toEqual(await read(from.dir));
    }
    expect(await readlink(join(to.dir, "custom_hooks/update"))).toBe(`../${long}`);
    await expect(stat(join(to.dir, "elsewhere"))).rejects.toThrow("ENOENT");

    await node.call(set, [{ repository, data: archiveOf(entry("custom_hooks/post-receive")) }]);
    expect(namesIn(await storedHooks(node, repository))).toEqual(["custom_hooks/", "custom_hooks/post-receive"]);
    await node.call(set, [{ repository }]);
    expect(await node.messages(get, { repository })).toEqual([]);
  });

  test("an invalid archive changes nothing", async () => {
    const repository = await node.create();
    await node.call(set, [{ repository, data: archiveOf(entry("custom_hooks/kept")) }]);
    for (const data of [
      Buffer.from("no archive".repeat(200)),
      entry("custom_hooks/cut-off"),
      // An extended header whose size is minus one block.
      archiveOf(Buffer.from(entry("custom_hooks/loop")).fill("-1000\0", 124, 130).fill("x", 156, 157)),
      archiveOf(entry(`custom_hooks/${"a/".repeat(20)}deep`)),
      archiveOf(entry("custom_hooks/../config")),
      archiveOf(entry("custom_hooks/link", ".."), entry("custom_hooks/link/config")),
      archiveOf(entry("custom_hooks/twice", "../config"), entry("custom_hooks/twice")),
    ]) {
      expect((await node.failure(set, [{ repository, data }])).code).toBe(status.INVALID_ARGUMENT);
    }
    expect(namesIn(await storedHooks(node, repository))).toEqual(["custom_hooks/", "custom_hooks/kept"]);
  });
});
