import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { hash } from "bcrypt";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { basic } from "../../support/policy/http-users.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

const secret = "the secret of all nodes";
const password = "correct horse";
const repository = { storageName: "default", relativePath: "a.git" };
type Line = Readonly<Record<string, unknown>>;

describe.each(["a cluster", "a plain disk"])("on %s", (mode) => {
  const isCluster = mode === "a cluster";
  let nodes: ServerFixture;
  let node: ServerNode;
  let client: GitalyClient;
  let file: string;
  let work: string;
  let read = 0;

  beforeAll(async () => {
    nodes = await ServerFixture.open();
    file = join(nodes.root, "audit.log");
    const users = join(nodes.root, "users");
    await writeFile(users, `ada:${await hash(password, 4)}\n`);
    const env = {
      GITALY_AUDIT_FILE: file,
      GITALY_AUTH_TOKEN: secret,
      GITALY_HTTP_AUTH: "basic",
      GITALY_HTTP_PASSWORD_FILE: users,
      ...(isCluster ? { GITALY_HTTP_TOKEN_KEYS: "the key that signs tokens" } : {}),
    };
    const toml = `[[storage]]\nname = "default"\npath = "${nodes.root}"\n`;
    node = await nodes.start("n1", {}, { env, ...(isCluster ? {} : { toml }) });
    await node.server.whenReady(neverAborted);
    client = new GitalyClient({ addresses: node.server.info.grpc, token: secret });
    work = join(nodes.root, "work");
    await git("init", "-q", "-b", "main", work);
    await git("-C", work, "commit", "-q", "--allow-empty", "-m", "first");
  });
  afterAll(async () => {
    await client?.close();
    await nodes?.[Symbol.asyncDispose]();
  });

  const url = (user = "ada", word = password) =>
    `http://${encodeURIComponent(user)}:${encodeURIComponent(word)}@${node.server.info.http}/a.git`;
  /** The lines since the last call. */
  const newLines = (): Line[] => {
    const all = readFileSync(file, "utf8").trimEnd().split("\n");
    const fresh = all.slice(read).map((line) => JSON.parse(line) as Line);
    read = all.length;
    return fresh;
  };
  const about = { storage: "default", repository: "a.git" };
  const byHttp = { user: "ada", protocol: "http", address: "127.0.0.1" };

  test("changes over gRPC have a line each, with the method and who asked", async () => {
    await client.repository.createRepository({ repository });
    await client.cluster.setDefaultBranch({ repository, defaultBranch: Buffer.from("main") });
    expect((await failureOf(client.repository.createRepository({ repository }))).code).toBe("repository_exists");
    const id = isCluster ? { repository_id: expect.any(String) as string } : {};
    expect(newLines()).toMatchObject([
      { ...about, ...id, action: "gitaly.RepositoryService/CreateRepository", access: "write", result: "ok", address: "127.0.0.1" },
      { ...about, ...id, action: "gitaly_gossip.v1.ClusterService/SetDefaultBranch", result: "ok", head: "refs/heads/main" },
      { ...about, action: "gitaly.RepositoryService/CreateRepository", result: "refused", code: "repository_exists" },
    ]);
  });

  test("a push has a line with its refs, and one that is refused says why", async () => {
    await git("-C", work, "push", "-q", url(), "main");
    const tip = (await git("-C", work, "rev-parse", "main")).trim();
    const zero = "0".repeat(40);
    expect(newLines()).toMatchObject([
      { ...about, ...byHttp, action: "info/refs", access: "write", result: "ok" },
      {
        ...about,
        ...byHttp,
        action: "git-receive-pack",
        result: "ok",
        refs: [{ ref: "refs/heads/main", old: zero, new: tip }],
        refs_total: 1,
      },
    ]);
    const tree = (await git("-C", work, "rev-parse", "main^{tree}")).trim();
    await runGit(["-C", work, "push", "-q", url(), `${tree}:refs/tags/t`, `${tree}:refs/heads/tree`]);
    expect(newLines().at(-1)).toMatchObject({
      ...{ action: "git-receive-pack", result: "ok" },
      refs: [{ ref: "refs/tags/t" }, { ref: "refs/heads/tree", new: tree, reason: expect.stringContaining("commit") as string }],
    });
  });

  test("a push to a symbolic ref names the ref that moves, and an API request its operation", async () => {
    await client.cluster.setSymbolicRef({
      repository,
      symbolicRef: { name: Buffer.from("refs/heads/master"), target: Buffer.from("refs/heads/main") },
    });
    await git("-C", work, "commit", "-q", "--allow-empty", "-m", "second");
    await git("-C", work, "push", "-q", url(), "main:master");
    await fetch(`http://${node.server.info.http}/a.git/-/api/tags/t`, { headers: { authorization: `Basic ${btoa(`ada:${password}`)}` } });
    expect(newLines().slice(-2)).toMatchObject([
      { result: "ok", refs: [{ ref: "refs/heads/master", target: "refs/heads/main" }] },
      { action: "GET /-/api/tags" },
    ]);
  });

  test("each request of a clone has a line", async () => {
    await git("clone", "-q", url(), join(nodes.root, "clone"));
    const lines = newLines();
    expect(lines.length).toBeGreaterThan(1);
    for (const line of lines) expect(line).toMatchObject({ ...about, ...byHttp, access: "read", result: "ok" });
    expect(new Set(lines.map(({ action }) => action))).toEqual(new Set(["info/refs", "git-upload-pack"]));
  });

  test("wrong passwords and tokens are there, without the words themselves", async () => {
    await runGit(["ls-remote", url("ada", "a wrong word")]);
    await runGit(["ls-remote", url(secret, "x")]);
    await using stranger = new GitalyClient({ addresses: node.server.info.grpc, token: "a wrong token" });
    await failureOf(stranger.repository.removeRepository({ repository }));
    await using nobody = new GitalyClient({ addresses: node.server.info.grpc });
    await failureOf(nobody.repository.removeRepository({ repository }));
    expect(newLines()).toMatchObject([
      { ...about, ...byHttp, action: "info/refs", access: "read", result: "refused", code: "unauthenticated" },
      { ...about, user: "***", result: "refused", code: "unauthenticated" },
      { action: "gitaly.RepositoryService/RemoveRepository", access: "write", result: "refused", code: "permission_denied" },
    ]);
    expect(readFileSync(file, "utf8")).not.toMatch(/a wrong word|a wrong token|the secret of|correct horse/);
  });

  test("so are wrong passwords for what is about the node, and not the right one", async () => {
    for (const [word, path] of [
      ["a wrong word", "/metrics"],
      ["another wrong word", "/-/cluster"],
      [password, "/metrics"],
    ] as const) {
      await (await fetch(`http://${node.server.info.http}${path}`, { headers: { authorization: basic("ada", word) } })).arrayBuffer();
    }
    const refused = { ...byHttp, access: "read", result: "refused", code: "unauthenticated" };
    expect(newLines()).toMatchObject([
      { ...refused, action: "GET /metrics" },
      { ...refused, action: "GET /-/cluster" },
    ]);
  });

  test.runIf(isCluster)("a new token has a line, which does not contain it", async () => {
    const { token } = await client.cluster.createRepositoryToken({ repository, write: true, lifetimeMs: "3600000" });
    const [line] = newLines();
    expect(line).toMatchObject({ ...about, action: "gitaly_gossip.v1.ClusterService/CreateRepositoryToken", token_for: "write" });
    expect(JSON.stringify(line)).not.toContain(token.slice(-43));
    await git("ls-remote", url("ci", token));
    expect(newLines()).toMatchObject([{ user: "token:ci", repository_id: line?.["repository_id"] }, {}]);
  });

  test("a removal names the repository that is gone", async () => {
    await client.repository.removeRepository({ repository });
    const [line] = newLines();
    expect(line).toMatchObject({ ...about, action: "gitaly.RepositoryService/RemoveRepository", result: "ok" });
    expect(line?.["repository_id"] !== undefined).toBe(isCluster);
  });
});
