import { execFile } from "node:child_process";
import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { tempDir } from "../support/base/temp-dir.ts";
import { execForm, instructions } from "../support/project/dockerfile.ts";

const read = (path: string) => readFileSync(join(packageRoot, path), "utf8");
const commandWith = (words: string) => instructions.find(({ name, value }) => name === "RUN" && value.includes(words))?.value ?? "";

test("the image installs every program that a node starts, and an init as PID 1", () => {
  const helpers = [...read("src/git/processes/command-table.ts").matchAll(/\bprogram: "([\w-]+)"/g)].map(([, name]) => name as string);
  expect(helpers).toContain("bzip2");
  expect(execForm("ENTRYPOINT")[0]).toBe("tini");
  const packageOf: Record<string, string> = { "ssh-keygen": "openssh-client", ps: "procps" };
  const needed = ["git", "ps", "tini", ...helpers].map((name) => packageOf[name] ?? name);
  expect(commandWith("apt-get install").split(" ")).toEqual(expect.arrayContaining(needed));
});

test("pruning leaves the image every optional library at its locked version, and no compiler", async () => {
  await using dir = await tempDir();
  for (const file of ["package.json", "package-lock.json"]) copyFileSync(join(packageRoot, file), join(dir.path, file));
  const env = { ...process.env, npm_config_package_lock_only: "true", npm_config_offline: "true" };
  await promisify(execFile)("sh", ["-c", commandWith("npm prune")], { cwd: dir.path, env });

  const pruned = JSON.parse(readFileSync(join(dir.path, "package-lock.json"), "utf8")).packages;
  const locked = JSON.parse(read("package-lock.json")).packages;
  const { peerDependencies, optionalDependencies } = JSON.parse(read("package.json"));
  for (const name of Object.keys({ ...peerDependencies, ...optionalDependencies })) {
    const { version, dev } = pruned[`node_modules/${name}`] ?? {};
    expect({ name, version, dev }).toEqual({ name, version: locked[`node_modules/${name}`].version });
  }
  expect(pruned["node_modules/typescript"]).toBeUndefined();
});
