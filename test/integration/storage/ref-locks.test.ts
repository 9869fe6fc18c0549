import { chmod, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { startServicesNode } from "../../support/grpc/services-node.ts";

/** Git runs this after it has read the server's refs and before it pushes: it waits until every client has come so far. */
const meet = (place: string, clients: number) => `#!/bin/sh
touch "${place}/$$"
for i in $(seq 400); do
  [ "$(ls "${place}" | wc -l)" -ge ${clients} ] && exit 0
  sleep 0.05
done
exit 1
`;

test.each([
  ["one node", false, "--porcelain"],
  ["one node, with a lease on an absent ref", false, "--force-with-lease=refs/locks/deploy:"],
  ["two nodes", true, "--porcelain"],
  ["two nodes, with a lease on an absent ref", true, "--force-with-lease=refs/locks/deploy:"],
])("of stock git clients that create one ref with the same value at the same moment, one succeeds: %s", async (_, apart, flag) => {
  await using dir = await tempDir();
  await using first = await startServicesNode(dir.path, "n1");
  await using second = await startServicesNode(dir.path, "n2");
  await first.storage.create("a.git", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const work = join(dir.path, "work");
  await git("init", "-q", "-b", "main", work);
  await git("-C", work, "commit", "-q", "--allow-empty", "-m", "first");
  await git("-C", work, "push", "-q", `${first.url}/a.git`, "main");
  const place = join(dir.path, "meeting");
  await mkdir(place);
  const clients = [first, apart ? second : first, first, apart ? second : first];
  const pushes = await Promise.all(
    clients.map(async (node, i) => {
      const clone = join(dir.path, `clone-${i}`);
      await git("clone", "-q", `${node.url}/a.git`, clone);
      const hook = join(clone, ".git/hooks/pre-push");
      await mkdir(join(clone, ".git/hooks"), { recursive: true });
      await writeFile(hook, meet(place, clients.length));
      await chmod(hook, 0o755);
      return await runGit(["-C", clone, "push", flag, "origin", "main:refs/locks/deploy"]);
    }),
  );
  expect(pushes.map(({ code }) => code).sort()).toEqual([0, 1, 1, 1]);
  for (const { code, stdout, stderr } of pushes) if (code !== 0) expect(stdout + stderr).toContain("reference already exists");
  expect((await first.storage.newest("a.git", neverAborted))?.n).toBe(3);
});
