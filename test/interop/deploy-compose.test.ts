import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { tempDir } from "../support/base/temp-dir.ts";
import { ComposeProcesses, composeFile, composeProgramsMissing } from "../support/cluster/compose-processes.ts";
import { openNamespaces } from "../support/cluster/network-namespaces.ts";
import { GitLfsUser } from "../support/lfs/git-lfs.ts";
import { peerSuite } from "../support/project/peer-suite.ts";

const { missing, required } = peerSuite("deploy-compose", composeProgramsMissing());

test("the S3 server is the release of SeaweedFS that the tests run", () => {
  const version = /seaweedfs=([\d.]+)/.exec(readFileSync(join(packageRoot, ".ci", "seaweedfs"), "utf8"))?.[1];
  expect(composeFile.services["s3"]).toMatchObject({ image: `chrislusf/seaweedfs:${version}`, command: { 0: "server" } });
});

test.skipIf(missing !== undefined && !required)("the services form a cluster that serves git and LFS through node-1 alone", async () => {
  const opened = openNamespaces(Object.keys(composeFile.services).length, 1000);
  if ("missing" in opened) throw new Error(opened.missing);
  using network = opened;
  await using dir = await tempDir();
  await using compose = new ComposeProcesses(network, dir.path);
  await compose.up();
  const ready = { status: "ready" };
  await expect.poll(() => compose.gitaly("node-1", "members")).toMatchObject([ready, ready, ready]);
  await expect
    .poll(() => compose.gitaly("node-2", "db", "status"))
    .toMatchObject({ primary: { role: "primary" }, replicas: [{ role: "replica" }] });

  // Like a user outside of the Compose network, this client cannot resolve the names of the services.
  const user = new GitLfsUser(join(dir.path, "home"), "ann");
  let path = "";
  for (let i = 0; path === ""; i++) {
    const { owners } = await compose.gitaly<{ owners: { name: string }[] }>("node-1", "route", `app-${i}.git`);
    if (owners.every(({ name }) => name !== "node-1")) path = `app-${i}.git`;
  }
  await compose.gitaly("node-1", "repo", "create", path);
  const [url, work, clone] = [`http://${compose.addressOf("node-1")}:8076/${path}`, join(dir.path, "work"), join(dir.path, "clone")];
  await user.init(work, url);
  await user.commit(work, "model.bin", Buffer.from("an LFS object"));
  await user.git(work, "push", "--quiet", "origin", "main");
  await user.git(dir.path, "clone", "--quiet", url, clone);
  expect(readFileSync(join(clone, "model.bin"), "utf8")).toBe("an LFS object");
  await expect.poll(() => compose.gitaly("node-3", "repo", "list")).toMatchObject([{ relative_path: path }]);
});
