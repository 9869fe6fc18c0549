import { createHash } from "node:crypto";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { encodeLfsPointer, neverAborted } from "../../../src/base/index.ts";
import { commitRequests, create } from "../../support/grpc/file-changes.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

const oidOf = (content: string) => createHash("sha256").update(content).digest("hex");

test("forks and replicas in another storage of the node get the LFS objects", async () => {
  await using fixture = await ServerFixture.open();
  let toml = "";
  for (const name of ["default", "other"]) {
    await mkdir(join(fixture.root, name));
    toml += `[[storage]]\nname = "${name}"\npath = "${join(fixture.root, name)}"\n`;
  }
  const { server } = await fixture.start("node", {}, { toml });
  await server.whenReady(neverAborted);
  const servers = { default: { address: `tcp://${server.info.grpc}` } };
  const node = new GitalyCaller(server.info, () => ({ "gitaly-servers": btoa(JSON.stringify(servers)) }));
  const source = await node.create();
  const commit = async (content: string) => {
    const object = { oid: oidOf(content), size: content.length };
    const upload = { repository: source, oid: object.oid, size: String(object.size), data: Buffer.from(content) };
    await node.call("gitaly_gossip.v1.ClusterService/UploadLfsObject", [upload]);
    const pointer = Buffer.from(encodeLfsPointer(object)).toString();
    await node.call("gitaly.OperationService/UserCommitFiles", commitRequests(source, [create(content, pointer)]));
  };
  const oids = ["first", "second"].map(oidOf);
  const missingIn = async (repository: object) =>
    (await node.call("gitaly_gossip.v1.ClusterService/FindMissingLfsObjects", { repository, oids })).oids;

  await commit("first");
  const fork = { storageName: "other", relativePath: "fork.git" };
  await node.call("gitaly.RepositoryService/CreateFork", { repository: fork, sourceRepository: source });
  expect(await missingIn(fork), "fork").toEqual([oidOf("second")]);

  const repository = { storageName: "other", relativePath: "replica.git" };
  await node.call("gitaly.RepositoryService/ReplicateRepository", { repository, source });
  expect(await missingIn(repository), "replica").toEqual([oidOf("second")]);
  await commit("second");
  await node.call("gitaly.RepositoryService/ReplicateRepository", { repository, source });
  expect(await missingIn(repository)).toEqual([]);
});
