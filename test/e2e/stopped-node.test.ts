import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { GitalyClient } from "../../src/client/index.ts";
import { until } from "../support/base/until.ts";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import { type GitalyProcess, gitaly, type ReadyFacts, removeDataDirs, startGitaly } from "../support/server/gitaly-process.ts";

// The owner of a repository is stopped by a signal: its ports accept connections, but nothing answers. A long suspicion
// time keeps it suspect for the whole test.
const root = mkdtempSync(join(tmpdir(), "stopped-"));
const repository = { storageName: "default", relativePath: "demo/app.git" };
const env = { GITALY_CLUSTER_SUSPICION_MULTIPLIER: "90" };
const nodes: GitalyProcess[] = [];
let owner: ReadyFacts;
let others: ReadyFacts[] = [];

const clientOf = ({ grpc }: ReadyFacts) => new GitalyClient({ addresses: [`grpc://${grpc}`] });
const urlOf = ({ http }: ReadyFacts) => `http://${http}/${repository.relativePath}`;

/** Waits until `viewer` reports this status for the member `name`. */
async function waitForStatus(viewer: ReadyFacts, name: string, status: string): Promise<void> {
  await using client = clientOf(viewer);
  await until(`${name} is ${status}`, async () => {
    const { members } = await client.cluster.listMembers({});
    return members.some((member) => member.name === name && member.status === status);
  });
}

beforeAll(async () => {
  nodes.push(startGitaly(join(root, "n1"), [], env));
  const first = await (nodes[0] as GitalyProcess).ready();
  for (const name of ["n2", "n3"]) nodes.push(startGitaly(join(root, name), ["--join-addr", `http://${first.grpc}`], env));
  const facts = await Promise.all(nodes.map((node) => node.ready()));
  for (const viewer of facts) for (const { node } of facts) await waitForStatus(viewer, node, "ready");
  expect((await gitaly(["repo", "create", repository.relativePath, "--addr", `http://${first.grpc}`])).code).toBe(0);
  makeHistory(join(root, "source"), 20);
  await git("-C", join(root, "source"), "push", "--quiet", urlOf(first), "main");
  await using client = clientOf(first);
  const { owners } = await client.cluster.route({ repository });
  owner = facts.find(({ node }) => node === owners[0]?.name) as ReadyFacts;
  others = facts.filter((each) => each !== owner);
  process.kill(owner.pid, "SIGSTOP");
  for (const viewer of others) await waitForStatus(viewer, owner.node, "suspect");
});

afterAll(async () => {
  for (const node of nodes) await node[Symbol.asyncDispose]();
  await removeDataDirs(root);
});

test("a clone is not redirected to an owner that has stopped answering; the node that got the request serves it", async () => {
  for (const [i, other] of others.entries()) {
    const answer = await fetch(`${urlOf(other)}/info/refs?service=git-upload-pack`, {
      redirect: "manual",
      signal: AbortSignal.timeout(10_000),
    });
    expect([answer.status, answer.headers.get("gitaly-node")]).toEqual([200, other.node]);
    await git("clone", "--quiet", urlOf(other), join(root, `clone-${i}`));
  }
});

test("a gRPC call is not redirected to an owner that has stopped answering; the node that got the call serves it", async () => {
  for (const other of others) {
    await using client = clientOf(other);
    const seen: string[] = [];
    const request = { repository, revision: Buffer.from("main") };
    const { commit } = await client.commit.findCommit(request, { deadlineMs: 10_000, onAttempt: ({ node }) => void seen.push(node) });
    expect([commit?.id, seen]).toEqual([(await git("-C", join(root, "source"), "rev-parse", "main")).trim(), [other.node]]);
  }
});

test("an owner that runs again refutes the suspicion and gets its calls back", async () => {
  process.kill(owner.pid, "SIGCONT");
  for (const viewer of others) await waitForStatus(viewer, owner.node, "ready");
  const answer = await fetch(`${urlOf(others[0] as ReadyFacts)}/info/refs?service=git-upload-pack`, { redirect: "manual" });
  expect(answer.headers.get("location")).toContain(owner.http);
});
