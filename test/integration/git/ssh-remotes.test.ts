import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { tempDir } from "../../support/base/temp-dir.ts";
import { refsOn } from "../../support/git/git-remote.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { startPagesNode } from "../../support/http/pages-node.ts";
import { hasSshd, startSshServer } from "../../support/network/ssh-server.ts";

if (!hasSshd) process.stdout.write("ssh-remotes: skipped: OpenSSH's server is not installed\n");

test.skipIf(!hasSshd)("a fetch over SSH needs the request's key and known host, and goes to the resolved address", async () => {
  await using dir = await tempDir();
  await using work = await TempRepo.create();
  const tip = await work.commit("a", "1");
  await using server = await startSshServer(dir.path, { key: `git-upload-pack ${work.dir}` });
  await using started = await startPagesNode();
  const node = new GitalyCaller(started.addresses);
  const repository = await node.create();
  const read = (name: string) => readFile(join(dir.path, name), "utf8");
  const request = {
    repository,
    remoteParams: { url: `${server.url.replace("127.0.0.1", "remote.invalid")}/a.git`, resolvedAddress: "127.0.0.1" },
    sshKey: await read("key"),
    knownHosts: `[remote.invalid]:${new URL(server.url).port} ${await read("host.pub")}`,
  };
  const method = "gitaly.RepositoryService/FetchRemote";
  expect((await node.failure(method, { ...request, knownHosts: "" })).message).toContain("Host key verification failed");
  expect((await node.failure(method, { ...request, sshKey: "" })).message).toContain("Permission denied");
  await node.call(method, request);
  expect(await refsOn(node, repository)).toEqual({ "refs/heads/main": tip });
});
