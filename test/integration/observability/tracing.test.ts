import { chmod, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../../support/base/until.ts";
import { startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { git } from "../../support/git/stock-git.ts";
import { type ReceivedSpan, TraceReceiver } from "../../support/observability/trace-receiver.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

/** Two nodes that send their traces to `receiver`, and a repository that the first one does not own. */
async function startTraced(nodes: ServerFixture, receiver: TraceReceiver, database: string) {
  const hooks = join(nodes.root, "hooks");
  await mkdir(join(hooks, "pre-receive.d"), { recursive: true });
  await writeFile(join(hooks, "pre-receive.d", "yes"), "#!/bin/sh\nexit 0\n");
  await chmod(join(hooks, "pre-receive.d", "yes"), 0o755);
  const env = { GITALY_DATABASE_URL: database, GITALY_TRACING_ENDPOINT: receiver.url, GITALY_HOOKS_CUSTOM_HOOKS_DIR: hooks };
  const first = await nodes.start("n1", {}, { env });
  await first.server.whenReady(neverAborted);
  const second = await nodes.start("n2", { "join-addr": [`http://${first.server.info.grpc}`] }, { env });
  await second.server.whenReady(neverAborted);
  const client = new GitalyClient({ addresses: `http://${first.server.info.grpc}` });
  const isElsewhere = async (path: string) => {
    const answer = await fetch(`http://${first.server.info.http}/${path}/info/refs?service=git-upload-pack`, { redirect: "manual" });
    return answer.status === 307;
  };
  for (let i = 0; ; i++) {
    const repository = { storageName: "default", relativePath: `demo/${i}.git` };
    await client.repository.createRepository({ repository });
    if (await isElsewhere(repository.relativePath)) return { first: first.server.info, second: second.server.info, client, repository };
  }
}

/** The names of a trace's spans at one node, each with those above it. */
function pathsOf(trace: readonly ReceivedSpan[], node: string): string[] {
  const byId = new Map(trace.map((span) => [span.spanId, span]));
  const pathOf = (span: ReceivedSpan): string => {
    const parent = byId.get(span.parentSpanId ?? "");
    return parent?.node === node ? `${pathOf(parent)} > ${span.name}` : span.name;
  };
  return trace.filter((span) => span.node === node).map(pathOf);
}

test("a push and a clone through a redirect are one trace each, with the work on both nodes", async () => {
  await using receiver = await TraceReceiver.start();
  await using database = await startPostgresCluster({ replicas: 0 });
  await using nodes = await ServerFixture.open();
  const { first, second, client, repository } = await startTraced(nodes, receiver, database.primary.url);
  await using _client = client;
  const url = `http://${first.http}/${repository.relativePath}`;
  const work = join(nodes.root, "work");
  await git("init", "-q", "-b", "main", work);
  await git("-C", work, "-c", "user.name=a", "-c", "user.email=a@b", "commit", "-q", "--allow-empty", "-m", "one");
  await git("-C", work, "push", "-q", url, "main");
  await git("clone", "-q", url, join(nodes.root, "clone"));

  const traceOf = (name: string) =>
    receiver.traceWith((span) => span.name === name && span.attributes["gitaly.repository"] === repository.relativePath);
  await until(
    "the first node's push and fetch spans have arrived",
    () => [...traceOf("POST git-receive-pack"), ...traceOf("POST git-upload-pack")].filter(({ node }) => node === first.node).length === 2,
  );
  const push = traceOf("POST git-receive-pack");
  expect(pathsOf(push, first.node)).toEqual(["GET info/refs"]);
  expect(pathsOf(push, second.node)).toEqual(
    expect.arrayContaining([
      "GET info/refs",
      "POST git-receive-pack > open repository > store get",
      "POST git-receive-pack > hook pre-receive > git hook",
      "POST git-receive-pack > store create",
    ]),
  );
  const clone = traceOf("POST git-upload-pack");
  expect(pathsOf(clone, first.node)).toEqual(["GET info/refs"]);
  expect(pathsOf(clone, second.node)).toContain("POST git-upload-pack > git upload-pack");
});

test("a call of the client library is one trace, however many nodes it asks, and belongs to that of its caller", async () => {
  await using receiver = await TraceReceiver.start();
  await using database = await startPostgresCluster({ replicas: 0 });
  await using nodes = await ServerFixture.open();
  const { first, second, client, repository } = await startTraced(nodes, receiver, database.primary.url);
  await client.close();
  const traceId = "0af7651916cd43dd8448eb211c80319c";
  await using fresh = new GitalyClient({ addresses: `http://${first.grpc}` });
  await using traced = new GitalyClient({ addresses: `http://${first.grpc}`, traceparent: () => `00-${traceId}-b7ad6b7169203331-01` });
  await fresh.repository.repositoryExists({ repository });
  await traced.ref.findDefaultBranchName({ repository });
  for await (const _page of traced.cluster.listRepositories({ prefix: "" }));

  const exists = () => receiver.traceWith(({ name }) => name === "gitaly.RepositoryService/RepositoryExists");
  await until(
    "both RepositoryExists spans have arrived",
    () => exists().filter(({ name }) => name.endsWith("/RepositoryExists")).length === 2,
  );
  expect(exists().find(({ node }) => node === first.node)?.attributes["gitaly.redirected"]).toBe(true);
  expect(pathsOf(exists(), second.node)).toContain("gitaly.RepositoryService/RepositoryExists > store get");
  const own = () => receiver.spans.filter((span) => span.traceId === traceId).map(({ name }) => name);
  await until("the database span has arrived", () => own().includes("database SELECT"));
  expect(own().filter((name) => name === "gitaly.RefService/FindDefaultBranchName")).toHaveLength(2);
});

test("a node whose receiver is down serves as always", async () => {
  await using nodes = await ServerFixture.open();
  const node = await nodes.start("n1", {}, { env: { GITALY_TRACING_ENDPOINT: "http://127.0.0.1:1" } });
  await node.server.whenReady(neverAborted);
  await using client = new GitalyClient({ addresses: `http://${node.server.info.grpc}` });
  const repository = { storageName: "default", relativePath: "a.git" };
  await client.repository.createRepository({ repository });
  expect(await client.repository.repositoryExists({ repository })).toEqual({ exists: true });
});
