import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { hash } from "bcrypt";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { until } from "../support/base/until.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { makeHistory } from "../support/git/history.ts";
import { runGit } from "../support/git/stock-git.ts";
import { gitaly } from "../support/server/gitaly-process.ts";

const page = readFileSync(join(packageRoot, "docs", "guides", "hooks.md"), "utf8");

test("the scripts of docs/guides/hooks.md admit only Ada to main, and mirror only their repository", async () => {
  await using cluster = new ScratchCluster();
  const { root } = cluster;
  const scripts = Array.from(page.matchAll(/^```sh\n(.*?)^```$/gms), ([, script = ""]) => script);
  expect(scripts).toHaveLength(2);
  for (const script of scripts) {
    await promisify(execFile)("sh", ["-ec", script.replaceAll("/etc/gitaly", root).replaceAll("/backup", join(root, "backup"))]);
  }
  const passwordHash = await hash("secret", 4);
  writeFileSync(join(root, "users"), `ada:${passwordHash}\nbob:${passwordHash}\n`);
  const { facts } = await cluster.start("n1", [], {
    GITALY_HOOKS_CUSTOM_HOOKS_DIR: join(root, "hooks"),
    GITALY_HTTP_AUTH: "basic",
    GITALY_HTTP_PASSWORD_FILE: join(root, "users"),
  });
  for (const path of ["demo/app.git", "other.git"]) {
    expect(await gitaly(["repo", "create", path, "--addr", facts.grpc])).toMatchObject({ code: 0 });
  }
  const cwd = join(root, "source");
  makeHistory(cwd, 3);
  const push = (user: string, path: string, ref: string) => runGit(["push", `http://${user}:secret@${facts.http}/${path}`, ref], { cwd });
  const mirrored = async () => (await runGit(["-C", join(root, "backup", "app.git"), "for-each-ref", "--format=%(refname)"])).stdout;

  expect(await push("bob", "demo/app.git", "main")).toMatchObject({ code: 1, stderr: expect.stringContaining("Only Ada may push") });
  expect(await push("ada", "demo/app.git", "main")).toMatchObject({ code: 0 });
  await until("the mirror has main", async () => (await mirrored()) !== "");
  expect(await push("bob", "other.git", "main:topic")).toMatchObject({ code: 0 });
  expect(await mirrored()).toBe("refs/heads/main\n");
});
