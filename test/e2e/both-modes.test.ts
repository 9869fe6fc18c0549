import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { GitalyClient } from "../../src/client/index.ts";
import { readAll } from "../support/base/read-all.ts";
import { makeHistory } from "../support/git/history.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { BackchannelClient } from "../support/grpc/backchannel-client.ts";
import { rpcNames } from "../support/grpc/services-fixture.ts";
import { rpcFile } from "../support/project/rpc-file.ts";
import { projectFiles } from "../support/project/source-files.ts";
import { type GitalyProcess, gitaly, type ReadyFacts, removeDataDirs, startGitaly, startServe } from "../support/server/gitaly-process.ts";

// Everything that a node offers, asked of a node in a cluster and of one on a plain disk.
const modes = {
  "in a cluster": (root: string) => startGitaly(join(root, "node")),
  "on a plain disk": (root: string) => {
    const storage = join(root, "storage");
    mkdirSync(storage);
    writeFileSync(join(root, "config.toml"), `[[storage]]\nname = "default"\npath = "${storage}"\n`);
    return startServe(join(root, "node"), [join(root, "config.toml"), "--listen-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"]);
  },
};

interface Scene {
  readonly client: GitalyClient;
  readonly facts: ReadyFacts;
  /** The newest commit of `main` in the history that was pushed. */
  readonly tip: string;
  readonly inCluster: boolean;
}

const repository = { storageName: "default", relativePath: "rpc/app.git" };

async function bytesOf(answer: AsyncIterable<{ data: Uint8Array }>): Promise<string> {
  const chunks: Uint8Array[] = [];
  for await (const { data } of answer) chunks.push(data);
  return Buffer.concat(chunks).toString("latin1");
}

async function* pushed(...messages: object[]): AsyncGenerator<object> {
  yield* messages;
}

async function* typed(...texts: string[]): AsyncGenerator<object> {
  yield { repository, glId: "key-1" };
  for (const text of texts) yield { stdin: Buffer.from(text, "latin1") };
}

async function stdoutOf(answer: AsyncIterable<{ stdout: Uint8Array }>): Promise<string> {
  let text = "";
  for await (const { stdout } of answer) text += Buffer.from(stdout).toString("latin1");
  return text;
}

/** Asks as GitLab's programs do. */
async function talk({ facts }: Scene, name: string, text: string) {
  await using client = await BackchannelClient.connect(Number(facts.grpc.split(":").at(-1)));
  return await client.talk(name, { repository }, text);
}

const line = (text: string) => `${(text.length + 4).toString(16).padStart(4, "0")}${text}`;

/** Answered in a cluster, and refused with a reason outside of one. */
async function onlyInCluster({ inCluster }: Scene, answer: Promise<unknown>): Promise<void> {
  if (inCluster) expect(await answer).toBeDefined();
  else
    await expect(answer).rejects.toMatchObject({ code: "failed_precondition", message: expect.stringContaining("not part of a cluster") });
}

/** Answered in a cluster, and refused with a reason where no object store keeps earlier generations. */
async function onlyWithGenerations<T>(
  { inCluster }: Scene,
  answer: Promise<T>,
  expected: Partial<Record<keyof T, unknown>>,
): Promise<void> {
  if (inCluster) expect(await answer).toMatchObject(expected);
  else await expect(answer).rejects.toMatchObject({ code: "failed_precondition", message: expect.stringContaining("no generations") });
}

/** A client that does not reply gets an error. */
async function asksForBackup({ inCluster }: Scene, responses: AsyncIterable<object>): Promise<void> {
  await expect(readAll(responses)).rejects.toThrow(inCluster ? "did not reply to a query for the backup" : "no generations");
}

/** One call of each RPC, in an order in which they build on each other. */
const calls: Readonly<Record<string, (scene: Scene) => Promise<void>>> = {
  "gitaly.ServerService/ServerInfo": async ({ client }) => {
    const { storageStatuses } = await client.server.serverInfo({});
    expect(storageStatuses).toMatchObject([{ storageName: "default", readable: true, writeable: true }]);
  },
  "gitaly.ServerService/DiskStatistics": async ({ client }) => {
    const { storageStatuses } = await client.server.diskStatistics({});
    expect(Number(storageStatuses[0]?.available)).toBeGreaterThan(0);
  },
  "gitaly.ServerService/ReadinessCheck": async ({ client }) => {
    expect(await client.server.readinessCheck({})).toMatchObject({ okResponse: {} });
  },
  "grpc.health.v1.Health/Check": async ({ client }) => {
    expect(await client.health.check({ service: "" })).toMatchObject({ status: "SERVING" });
  },
  "gitaly.RepositoryService/CreateRepository": async ({ client }) => {
    await client.repository.createRepository({ repository });
    await expect(client.repository.createRepository({ repository })).rejects.toMatchObject({ code: "repository_exists" });
  },
  "gitaly.RepositoryService/RepositoryExists": async ({ client }) => {
    expect(await client.repository.repositoryExists({ repository })).toEqual({ exists: true });
    const other = { ...repository, relativePath: "rpc/other.git" };
    expect(await client.repository.repositoryExists({ repository: other })).toEqual({ exists: false });
  },
  "gitaly.SmartHTTPService/InfoRefsReceivePack": async ({ client }) => {
    expect(await bytesOf(client.smartHttp.infoRefsReceivePack({ repository }))).toContain("report-status");
  },
  "gitaly.SmartHTTPService/PostReceivePack": async ({ client, facts, tip }) => {
    const url = `http://${facts.http}/${repository.relativePath}`;
    await git("-C", sourceOf(facts), "push", "--quiet", url, "main");
    const command = line(`${"0".repeat(40)} ${tip} refs/heads/second\0report-status`);
    // The pack of a push that brings no objects.
    const pack = Buffer.from("5041434b0000000200000000029d08823bd8a8eab510ad6ac75c823cfd3ed31e", "hex");
    const body = Buffer.concat([Buffer.from(`${command}0000`, "latin1"), pack]);
    const report = await bytesOf(client.smartHttp.postReceivePack(pushed({ repository, glId: "user-1" }, { data: body })));
    expect(report).toContain("ok refs/heads/second");
  },
  "gitaly.SmartHTTPService/InfoRefsUploadPack": async ({ client, tip }) => {
    expect(await bytesOf(client.smartHttp.infoRefsUploadPack({ repository }))).toContain(`${tip} refs/heads/second`);
  },
  "gitaly.SmartHTTPService/PostUploadPack": async ({ client, tip }) => {
    const data = Buffer.from(`${line(`want ${tip}\n`)}0000${line("done\n")}`);
    expect(await bytesOf(client.smartHttp.postUploadPack(pushed({ repository }, { data })))).toMatch(/^0008NAK\nPACK/);
  },
  "gitaly.SmartHTTPService/PostUploadPackWithSidechannel": async (scene) => {
    const answer = await talk(
      scene,
      "gitaly.SmartHTTPService/PostUploadPackWithSidechannel",
      `${line(`want ${scene.tip}\n`)}0000${line("done\n")}`,
    );
    expect(answer).toMatchObject({ code: 0, said: expect.stringMatching(/^0008NAK\nPACK/) });
  },
  "gitaly.SSHService/SSHUploadPackWithSidechannel": async (scene) => {
    const answer = await talk(
      scene,
      "gitaly.SSHService/SSHUploadPackWithSidechannel",
      `${line(`want ${scene.tip}\n`)}0000${line("done\n")}`,
    );
    expect(answer).toMatchObject({ code: 0, said: expect.stringMatching(/^.{5}[0-9a-f]{4}.* refs\/heads\/main.*0008NAK\n.*PACK/s) });
  },
  "gitaly.SSHService/SSHUploadPack": async ({ client, tip }) => {
    const answer = await stdoutOf(client.ssh.sshUploadPack(typed(line(`want ${tip}\n`), "0000", line("done\n"))));
    expect(answer).toMatch(/ refs\/heads\/main.*0008NAK\nPACK/s);
  },
  "gitaly.SSHService/SSHReceivePack": async ({ client }) => {
    expect(await stdoutOf(client.ssh.sshReceivePack(typed("0000")))).toContain("report-status");
  },
  "gitaly.SSHService/SSHUploadArchive": async ({ client }) => {
    const answer = await stdoutOf(client.ssh.sshUploadArchive(typed(line("argument --format=tar"), line("argument main"), "0000")));
    expect(answer).toMatch(/^0008ACK\n0000/);
  },
  "gitaly.RefService/ListRefs": async ({ client, tip }) => {
    const found: string[] = [];
    for await (const { references } of client.ref.listRefs({ repository, patterns: [Buffer.from("refs/heads/")] })) {
      found.push(...references.map(({ name, target }) => `${name} ${target}`));
    }
    expect(found).toEqual([`refs/heads/main ${tip}`, `refs/heads/second ${tip}`]);
  },
  "gitaly.RefService/FindDefaultBranchName": async ({ client }) => {
    expect(String((await client.ref.findDefaultBranchName({ repository })).name)).toBe("refs/heads/main");
  },
  "gitaly.CommitService/FindCommit": async ({ client, tip }) => {
    for (const revision of ["main", "refs/heads/second", tip, "HEAD"]) {
      expect((await client.commit.findCommit({ repository, revision: Buffer.from(revision) })).commit?.id).toBe(tip);
    }
  },
  "gitaly.RepositoryService/RepositorySize": async ({ client }) => {
    expect(Number((await client.repository.repositorySize({ repository })).size)).toBeGreaterThan(0);
  },
  "gitaly_gossip.v1.ClusterService/RemoveUnchangedRepository": async ({ client }) => {
    const removal = client.cluster.removeUnchangedRepository({ repository, refsDigest: "0".repeat(64) });
    await expect(removal).rejects.toMatchObject({ code: "failed_precondition" });
  },
  "gitaly_gossip.v1.ClusterService/SetDefaultBranch": async ({ client }) => {
    expect(await client.cluster.setDefaultBranch({ repository, defaultBranch: Buffer.from("second") })).toEqual({ exists: true });
    expect(String((await client.ref.findDefaultBranchName({ repository })).name)).toBe("refs/heads/second");
  },
  "gitaly_gossip.v1.ClusterService/GetRepository": async ({ client }) => {
    const { repository: info } = await client.cluster.getRepository({ repository });
    expect(info).toMatchObject({ relativePath: repository.relativePath, objectFormat: "sha1", refs: "2" });
    expect(String(info?.defaultBranch)).toBe("second");
  },
  "gitaly_gossip.v1.ClusterService/ListRepositories": async ({ client }) => {
    const paths = async () => {
      const found: string[] = [];
      for await (const { repositories } of client.cluster.listRepositories({ prefix: "rpc/" }))
        found.push(...repositories.map(({ relativePath }) => relativePath));
      return found;
    };
    // In a cluster the list comes from the catalog, whose database starts in the background.
    await expect.poll(() => paths().catch(String)).toEqual([repository.relativePath]);
  },
  "gitaly.RepositoryService/CreateFork": async ({ client, tip }) => {
    const fork = { ...repository, relativePath: "rpc/fork.git" };
    await client.repository.createFork({ repository: fork, sourceRepository: repository });
    expect((await client.commit.findCommit({ repository: fork, revision: Buffer.from("main") })).commit?.id).toBe(tip);
    await client.repository.removeRepository({ repository: fork });
  },
  "gitaly_gossip.v1.ClusterService/ListGenerations": async (scene) => {
    const pages = scene.client.cluster.listGenerations({ repository, limit: 1 })[Symbol.asyncIterator]();
    const first = pages.next().then(({ value }) => value?.changes[0]);
    await onlyWithGenerations(scene, first as Promise<object>, { kind: "set HEAD" });
  },
  "gitaly_gossip.v1.ClusterService/RestoreRepository": (scene) =>
    onlyWithGenerations(scene, scene.client.cluster.restoreRepository({ repository, generation: 3 }), { generation: expect.any(String) }),
  "gitaly_gossip.v1.ClusterService/RestoreGeneration": (scene) =>
    onlyWithGenerations(scene, scene.client.cluster.restoreGeneration({ repository, generation: 3, dryRun: true }), { generation: "0" }),
  "gitaly_gossip.v1.ClusterService/RestoreFromBackup": (scene) =>
    asksForBackup(scene, scene.client.cluster.restoreFromBackup({ repository })),
  "gitaly_gossip.v1.ClusterService/RepairFromBackup": (scene) =>
    asksForBackup(scene, scene.client.cluster.repairFromBackup({ repository })),
  "gitaly_gossip.v1.ClusterService/CheckRepository": (scene) =>
    onlyWithGenerations(scene, scene.client.cluster.checkRepository({ repository, content: true }), { problems: [] }),
  "gitaly_gossip.v1.ClusterService/CheckCopies": (scene) =>
    onlyWithGenerations(scene, scene.client.cluster.checkCopies({ repository }), { problems: [] }),
  "gitaly_gossip.v1.ClusterService/CollectGarbage": (scene) =>
    onlyWithGenerations(scene, scene.client.cluster.collectGarbage({ repository }), { deletedFiles: 0 }),
  "gitaly_gossip.v1.ClusterService/PurgeObjects": (scene) =>
    onlyWithGenerations(scene, scene.client.cluster.purgeObjects({ repository, objects: ["1".repeat(40)] }), { holders: [], problems: [] }),
  "gitaly_gossip.v1.ClusterService/PurgeCache": (scene) =>
    onlyWithGenerations(scene, scene.client.cluster.purgeCache({ relativePath: repository.relativePath }), { node: expect.any(String) }),
  // A plain disk has no cache to fetch into.
  "gitaly_gossip.v1.ClusterService/WarmRepositories": async ({ client, inCluster }) => {
    const warmed = readAll(client.cluster.warmRepositories({ repositories: [repository] }));
    if (inCluster) expect(await warmed).toMatchObject([{ relativePath: repository.relativePath, problem: "" }]);
    else await expect(warmed).rejects.toThrow();
  },
  "gitaly_gossip.v1.ClusterService/FindMissingLfsObjects": async ({ client }) => {
    const oids = ["0".repeat(64)];
    expect(await client.cluster.findMissingLfsObjects({ repository, oids })).toEqual({ oids });
  },
  "gitaly_gossip.v1.ClusterService/UploadLfsObject": async ({ client }) => {
    const oid = "ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb";
    await client.cluster.uploadLfsObject({ repository, oid, size: "1", data: Buffer.from("a") });
    expect(await client.cluster.findMissingLfsObjects({ repository, oids: [oid] })).toEqual({ oids: [] });
  },
  "gitaly_gossip.v1.ClusterService/AuthenticateLargeFiles": async ({ client }) => {
    // These nodes ask for no password.
    expect(await client.cluster.authenticateLargeFiles({ repository, write: true })).toEqual({ authorization: "", lifetimeMs: "3600000" });
  },
  // These nodes have no keys to sign a token with.
  "gitaly_gossip.v1.ClusterService/CreateRepositoryToken": async ({ client }) => {
    await expect(client.cluster.createRepositoryToken({ repository, lifetimeMs: 60_000 })).rejects.toThrow();
  },
  "gitaly_gossip.v1.ClusterService/SetSymbolicRef": async ({ client }) => {
    const symbolicRef = { name: Buffer.from("refs/heads/master"), target: Buffer.from("refs/heads/main") };
    expect(await client.cluster.setSymbolicRef({ repository, symbolicRef })).toEqual({ exists: true });
    expect((await client.cluster.getRepository({ repository })).symbolicRefs).toEqual([symbolicRef]);
    await client.cluster.setSymbolicRef({ repository, symbolicRef: { name: symbolicRef.name } });
    expect((await client.cluster.getRepository({ repository })).symbolicRefs).toEqual([]);
  },
  "gitaly_gossip.v1.ClusterService/RevokeRepositoryToken": async ({ client, inCluster }) => {
    const refusal = inCluster ? "not a whole token" : "not available in standalone mode";
    await expect(client.cluster.revokeRepositoryToken({ token: "x" })).rejects.toThrow(refusal);
  },
  "gitaly_gossip.v1.ClusterService/SetProtection": async ({ client }) => {
    const patterns = [Buffer.from("refs/heads/main")];
    expect(await client.cluster.setProtection({ repository, protect: patterns })).toEqual({ protectedBranches: patterns, unmatched: [] });
    expect(await client.cluster.setProtection({ repository, unprotect: patterns })).toEqual({ protectedBranches: [], unmatched: [] });
  },
  "gitaly_gossip.v1.ClusterService/SetExpiry": (scene) =>
    onlyWithGenerations(scene, scene.client.cluster.setExpiry({ repository, expiresAtMs: Date.now() + 3_600_000 }), {}),
  "gitaly_gossip.v1.ClusterService/SetPlacement": (scene) =>
    onlyWithGenerations(scene, scene.client.cluster.setPlacement({ repository, replicas: 2, zone: { name: "eu", pinned: true } }), {}),
  "gitaly_gossip.v1.ClusterService/Status": async ({ client, facts, inCluster }) => {
    expect(await client.cluster.status({})).toMatchObject({
      node: facts.node,
      state: "ready",
      standalone: !inCluster,
      storages: [{ name: "default", httpUrl: `http://${facts.http}` }],
    });
  },
  "gitaly_gossip.v1.ClusterService/Bootstrap": (scene) => onlyInCluster(scene, scene.client.cluster.bootstrap({ node: "test" })),
  "gitaly_gossip.v1.ClusterService/Probe": (scene) => onlyInCluster(scene, scene.client.cluster.probe({})),
  "gitaly_gossip.v1.ClusterService/DigestSettings": (scene) => onlyInCluster(scene, scene.client.cluster.digestSettings({})),
  "gitaly_gossip.v1.ClusterService/RecallLease": (scene) => onlyInCluster(scene, scene.client.cluster.recallLease({})),
  "gitaly_gossip.v1.ClusterService/DialBack": (scene) => {
    const { node: name, grpc: grpcAddress, gossip: gossipAddress } = scene.facts;
    return onlyInCluster(scene, scene.client.cluster.dialBack({ endpoints: { name, grpcAddress, gossipAddress, supportsProbe: true } }));
  },
  "gitaly_gossip.v1.ClusterService/ListMembers": (scene) => onlyInCluster(scene, scene.client.cluster.listMembers({})),
  "gitaly_gossip.v1.ClusterService/Route": (scene) => onlyInCluster(scene, scene.client.cluster.route({ repository })),
  "gitaly_gossip.v1.ClusterService/DatabaseStatus": (scene) => onlyInCluster(scene, scene.client.cluster.databaseStatus({})),
  "gitaly_gossip.v1.ClusterService/WatchRing": (scene) => {
    const ring = scene.client.cluster.watchRing({})[Symbol.asyncIterator]();
    return onlyInCluster(
      scene,
      ring.next().finally(() => ring.return?.()),
    );
  },
  "gitaly_gossip.v1.ClusterService/PreviewRing": (scene) =>
    onlyInCluster(scene, readAll(scene.client.cluster.previewRing({ added: [{ name: "another", weight: 1 }] }))),
  "gitaly.RepositoryService/RemoveRepository": async ({ client }) => {
    await client.repository.removeRepository({ repository });
    expect(await client.repository.repositoryExists({ repository })).toEqual({ exists: false });
  },
};

const sources = new Map<string, string>();
const sourceOf = ({ node }: ReadyFacts) => sources.get(node) as string;

test("the RPCs that are not called here have tests of their own on both kinds of node", () => {
  const elsewhere = rpcNames.filter((name) => {
    const { folder, file } = rpcFile(name);
    return projectFiles.includes(`test/compliance/gitaly/${folder}/${file}.test.ts`);
  });
  expect(rpcNames.filter((name) => !(name in calls) && !elsewhere.includes(name))).toEqual([]);
});

describe.each(Object.keys(modes) as (keyof typeof modes)[])("%s", (mode) => {
  const root = mkdtempSync(join(tmpdir(), "modes-"));
  const source = join(root, "source");
  let node: GitalyProcess;
  let facts: ReadyFacts;
  let scene: Scene;

  beforeAll(async () => {
    makeHistory(source, 50);
    node = modes[mode](root);
    facts = await node.ready();
    sources.set(facts.node, source);
    const client = new GitalyClient({ addresses: [`http://${facts.grpc}`] });
    scene = { client, facts, tip: (await git("-C", source, "rev-parse", "main")).trim(), inCluster: mode === "in a cluster" };
  });
  afterAll(async () => {
    await scene.client.close();
    await node[Symbol.asyncDispose]();
    await removeDataDirs(root);
  });

  const run = async (...args: string[]) => {
    const { code, stdout, stderr } = await gitaly([...args, "--addr", `http://${facts.grpc}`]);
    expect({ args, code, stderr }).toEqual({ args, code: 0, stderr: "" });
    return stdout;
  };
  const json = async <T>(...args: string[]) => JSON.parse(await run(...args, "--json")) as T;

  test.each(Object.entries(calls))("%s", async (_name, call) => call(scene));

  test.each(["0", "2"])("stock git clones, fetches, pushes, tags and deletes with protocol version %s", async (version) => {
    const path = `http/v${version}.git`;
    const url = `http://${facts.http}/${path}`;
    await run("repo", "create", path);
    const withVersion = (...args: string[]) => git("-c", `protocol.version=${version}`, ...args);
    await withVersion("-C", source, "push", "--quiet", "--follow-tags", url, "--all");
    await withVersion("-C", source, "push", "--quiet", url, "--tags");
    const clone = join(root, `clone-${version}`);
    await withVersion("clone", "--quiet", "--mirror", url, clone);
    const refs = async (dir: string) => git("-C", dir, "for-each-ref", "--format=%(objectname) %(refname)", "refs/heads", "refs/tags");
    expect(await refs(clone)).toBe(await refs(source));
    expect(await runGit(["-C", clone, "fsck", "--full", "--strict"])).toMatchObject({ code: 0 });

    const shallow = join(root, `shallow-${version}`);
    await withVersion("clone", "--quiet", "--depth=3", url, shallow);
    expect((await git("-C", shallow, "rev-list", "--count", "--first-parent", "HEAD")).trim()).toBe("3");
    await withVersion("-C", shallow, "fetch", "--quiet", "--unshallow");
    await git("-C", shallow, "commit", "--quiet", "--allow-empty", "-m", "more");
    await withVersion("-C", shallow, "push", "--quiet", "origin", "HEAD:main", "HEAD:refs/heads/new", "HEAD:refs/tags/new");
    await withVersion("-C", clone, "fetch", "--quiet");
    expect(await git("-C", clone, "rev-parse", "main", "new", "refs/tags/new")).toBe(
      await git("-C", shallow, "rev-parse", "HEAD", "HEAD", "HEAD"),
    );
    await withVersion("-C", shallow, "push", "--quiet", "origin", ":refs/heads/new", ":refs/tags/new");
    expect(await withVersion("ls-remote", url)).not.toContain("/new");
    const late = await runGit(["-C", source, "push", url, "main"]);
    expect([late.code, late.stderr]).toEqual([1, expect.stringMatching(/rejected|fetch first/)]);
  });

  test("gitaly repo creates, imports, lists, describes, changes and removes repositories", async () => {
    const made = await json<{ url: string }>("repo", "create", "cli/a.git", "--default-branch", "trunk");
    expect(made).toMatchObject({ relative_path: "cli/a.git", url: `http://${facts.http}/cli/a.git` });
    await git("-C", source, "push", "--quiet", made.url, "main:trunk");
    expect(await json("repo", "info", "cli/a.git")).toMatchObject({ default_branch: "trunk", refs: 1 });
    await run("repo", "import", source, "--as", "cli/b.git");
    expect((await git("ls-remote", `http://${facts.http}/cli/b.git`, "refs/heads/main")).slice(0, 40)).toBe(scene.tip);
    expect(await json("repo", "set", "cli/a.git", "--default-branch", "main")).toMatchObject({ branch_exists: false });
    const list = () => json<{ relative_path: string }[]>("repo", "list", "--prefix", "cli/");
    await expect.poll(async () => (await list()).map((row) => row.relative_path)).toEqual(["cli/a.git", "cli/b.git"]);
    await run("repo", "rm", "cli/a.git", "--yes");
    expect(await runGit(["ls-remote", made.url])).toMatchObject({
      code: 128,
      stderr: expect.stringContaining("gitaly repo create cli/a.git"),
    });
  });

  test("health, readiness and metrics are served, and SIGTERM ends the node with 0", async () => {
    for (const path of ["/-/health", "/-/ready", "/metrics"]) expect((await fetch(`http://${facts.http}${path}`)).status).toBe(200);
    expect(await json("status")).toMatchObject({ state: "ready", node: facts.node });
    expect(await node.stop("SIGTERM")).toBe(0);
  });
});
