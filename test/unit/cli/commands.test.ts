import { expect, test } from "vitest";
import { CodedError } from "../../../src/base/index.ts";
import { runFakeCli, StandingClock } from "../../support/cli/fake-cli.ts";
import { fakeConnect, fakeRepository, fakeStatus } from "../../support/cli/fake-cluster.ts";

test("status shows the node's checks, for scripts and for people", async () => {
  const checks = [
    { name: "object store", ok: true, message: "" },
    { name: "database", ok: false, message: "set database.url" },
    { name: "tls", ok: true, message: "expires soon", note: true },
  ];
  const connect = fakeConnect({ cluster: { status: async () => fakeStatus("a", { checks }) } });
  const json = await runFakeCli("status --json --addr grpc://10.0.0.1:9", { deps: { connect } });
  expect(JSON.parse(json.stdout)).toEqual({
    node: "a",
    cluster_id: "c1",
    state: "ready",
    version: "1.2.3",
    git_version: "2.44.0",
    uptime_seconds: 93784,
    fingerprint: "00000000000000aa",
    members: 3,
    sites: 2,
    object_storage: "file:///d/objects",
    database: "embedded",
    cache_bytes: 1536,
    disks: [{ name: "data", room_bytes: 1_048_576, size_bytes: 4_194_304 }],
    checks,
    standalone: false,
    storages: [{ name: "default", http: "http://a:8076" }],
  });
  const people = await runFakeCli("status", { deps: { connect } });
  expect(people.stdout).toContain("up            1d 2h\n");
  expect(people.stdout).toContain("cache         1.5 KiB\ndisk data     1.0 MiB free of 4.0 MiB\n");
  expect(people.stdout).toContain("ok    object store\nFAIL  database: set database.url\nnote  tls: expires soon\n");
  expect([people.code, json.code]).toEqual([1, 1]);
});

test.for(["status", "status --json"])("%s exits with 0 if there are only notes", async (command) => {
  const status = async () => fakeStatus("a", { checks: [{ name: "tls", ok: true, message: "expires soon", note: true }] });
  expect(await runFakeCli(command, { deps: { connect: fakeConnect({ cluster: { status } }) } })).toMatchObject({ code: 0 });
});

test("status of a node outside of a cluster names its storages instead of ring, store and database", async () => {
  const storages = ["default", "fast"].map((name) => ({ name, httpUrl: `http://h/${name}` }));
  const status = async () => fakeStatus("a", { standalone: true, storages });
  const { stdout } = await runFakeCli("status", { deps: { connect: fakeConnect({ cluster: { status } }) } });
  expect(stdout).toContain("storage default  http://h/default\nstorage fast     http://h/fast\n");
  expect(stdout).not.toMatch(/cluster|ring|object store|database|cache/);
});

test("repo create names the URL on the asked node", async () => {
  const created: unknown[] = [];
  const connect = fakeConnect({
    repository: {
      createRepository: async (request) => {
        created.push(request);
        return {};
      },
    },
  });
  const first = await runFakeCli("repo create demo/app.git", { deps: { connect } });
  expect(first.stdout).toBe(
    [
      "created demo/app.git\n",
      "  format sha1 (to push a SHA-256 repository, create one with --object-format sha256)\n",
      "  clone  git clone http://127.0.0.1:8076/demo/app.git\n",
      "  push   git push http://127.0.0.1:8076/demo/app.git main\n",
    ].join(""),
  );
  const asked = ["repo", "create", "ä ?#%.git", "--object-format", "sha256", "--default-branch", "trunk", "--addr", "http://b", "--json"];
  const second = await runFakeCli(asked, { deps: { connect } });
  expect(JSON.parse(second.stdout)).toEqual({
    relative_path: "ä ?#%.git",
    object_format: "sha256",
    url: "http://b:8076/%C3%A4%20%3F%23%25.git",
  });
  expect(created).toEqual([
    {
      repository: { storageName: "default", relativePath: "demo/app.git" },
      objectFormat: "OBJECT_FORMAT_SHA1",
      defaultBranch: Buffer.alloc(0),
    },
    {
      repository: { storageName: "default", relativePath: "ä ?#%.git" },
      objectFormat: "OBJECT_FORMAT_SHA256",
      defaultBranch: Buffer.from("trunk"),
    },
  ]);
});

test("repo create names a URL that reaches a repository whose path begins like the node's own pages", async () => {
  const connect = fakeConnect({ repository: { createRepository: async () => ({}) } });
  const { stdout } = await runFakeCli("repo create --json -- -/hop/1/x.git", { deps: { connect } });
  expect(JSON.parse(stdout)).toMatchObject({ url: "http://127.0.0.1:8076/%2D/hop/1/x.git" });
});

test("repo create succeeds on an older node, which does not name the URL", async () => {
  const createRepository = async () => ({});
  const status = async () => fakeStatus("a", { storages: [] });
  const older = await runFakeCli("repo create a", {
    deps: { connect: fakeConnect({ cluster: { status }, repository: { createRepository } }) },
  });
  expect([older.code, older.stdout]).toEqual([0, "created a; the node did not report its URL\n"]);
});

test("the repo commands work on the storage that --storage names, else on the node's first one", async () => {
  const asked: unknown[] = [];
  const note = async (request: { repository?: unknown; storageName?: unknown }) =>
    void asked.push(request.repository ?? request.storageName);
  const storages = ["main", "fast"].map((name) => ({ name, httpUrl: `http://h/${name}` }));
  const connect = fakeConnect({
    cluster: {
      status: async () => fakeStatus("a", { standalone: true, storages }),
      getRepository: async (request) => {
        if (request.repository?.relativePath !== "r") throw new CodedError("not_found", "repository not found");
        await note(request);
        return { repository: fakeRepository("r"), protectedBranches: [], symbolicRefs: [] };
      },
      setDefaultBranch: async (request) => note(request).then(() => ({ exists: true })),
      async *listRepositories(request) {
        await note(request);
        yield { repositories: [], paginationCursor: null };
      },
    },
    repository: {
      createRepository: (request) => note(request).then(() => ({})),
      removeRepository: (request) => note(request).then(() => ({})),
    },
  });
  const commands = ["repo create r", "repo info r", "repo set r --default-branch b", "repo rm r --yes", "repo list"];
  for (const command of commands) expect(await runFakeCli(command, { deps: { connect } })).toMatchObject({ code: 0, stderr: "" });
  const named = await runFakeCli("repo create r --storage fast", { deps: { connect } });
  expect(named.stdout).toContain("git clone http://h/fast/r\n");
  const inMain = { storageName: "main", relativePath: "r" };
  expect(asked).toEqual([inMain, inMain, inMain, inMain, "", { storageName: "fast", relativePath: "r" }]);
});

test("a node is asked over a Unix socket where --addr names one", async () => {
  const dialled: string[] = [];
  const connect = fakeConnect({ statusAt: async () => fakeStatus("a") }, dialled);
  for (const addr of ["unix:/run/g.sock", "unix:///run/g.sock"]) await runFakeCli(["status", "--addr", addr], { deps: { connect } });
  expect(dialled).toEqual(["unix:/run/g.sock", "unix:/run/g.sock"]);
});

test("an existing repository is an error of one line", async () => {
  const createRepository = () =>
    Promise.reject(
      new CodedError("repository_exists", "repository exists already", { method: "gitaly.X/Y", grpcCode: 6, node: "a", details: [] }),
    );
  const { code, stderr } = await runFakeCli("repo create a", { deps: { connect: fakeConnect({ repository: { createRepository } }) } });
  expect([code, stderr]).toEqual([1, "gitaly: repository exists already (node: a)\n"]);
});

test("repo list joins all messages of the stream and passes the prefix on", async () => {
  const prefixes: unknown[] = [];
  const connect = fakeConnect({
    cluster: {
      async *listRepositories({ prefix }) {
        prefixes.push(prefix);
        yield { repositories: [fakeRepository("a"), fakeRepository("b/c")], paginationCursor: null };
        yield { repositories: [fakeRepository("d\u001b[2J")], paginationCursor: null };
      },
    },
  });
  const json = await runFakeCli("repo list --json --prefix x/", { deps: { connect } });
  expect((JSON.parse(json.stdout) as { relative_path: string }[]).map((row) => row.relative_path)).toEqual(["a", "b/c", "d\u001b[2J"]);
  const people = await runFakeCli("repo list", { deps: { connect } });
  expect(people.stdout.split("\n")[1]).toBe("a      sha1    main    7           2.0 KiB  3     2");
  expect(people.stdout).not.toContain("\u001b");
  expect(prefixes).toEqual(["x/", ""]);
});

test("repo list without repositories says so", async () => {
  const connect = fakeConnect({ cluster: { async *listRepositories() {} } });
  expect((await runFakeCli("repo list", { deps: { connect } })).stdout).toBe("no repositories\n");
  expect((await runFakeCli("repo list --json", { deps: { connect } })).stdout).toBe("[]\n");
});

test("repo info --json has the documented shape; the branch is shown without refs/heads/", async () => {
  const connect = fakeConnect({
    cluster: {
      getRepository: async () => ({
        repository: fakeRepository("a", { defaultBranch: Buffer.from("refs/heads/tränk"), zone: "eu", zonePinned: true }),
        protectedBranches: [],
        symbolicRefs: [{ name: Buffer.from("refs/heads/ält"), target: Buffer.from("refs/heads/tränk") }],
      }),
    },
  });
  const { stdout } = await runFakeCli("repo info a --json", { deps: { connect } });
  expect(JSON.parse(stdout)).toEqual({
    relative_path: "a",
    id: "r1",
    object_format: "sha1",
    default_branch: "tränk",
    generation: 7,
    ...{ replicas: 1, zone: "eu", zone_pinned: true },
    size_bytes: 2048,
    refs: 3,
    packs: 2,
    expires_at: null,
    protected_branches: [],
    symbolic_refs: { "refs/heads/ält": "refs/heads/tränk" },
  });
  const { stdout: text } = await runFakeCli("repo info a", { deps: { connect } });
  expect(text).toContain("default branch  tränk\nsymbolic ref    refs/heads/ält -> refs/heads/tränk\n");
  expect(text).toContain("zone            eu, only there\n");
});

test.each([
  ["y", 0, 1],
  ["YES", 0, 1],
  ["", 1, 0],
  ["no", 1, 0],
])("repo rm asks on a terminal: the answer %j", async (answer, code, removals) => {
  const removed: unknown[] = [];
  const removeRepository = async (request: unknown) => {
    removed.push(request);
    return {};
  };
  const result = await runFakeCli("repo rm a", {
    isTerminal: true,
    answer,
    deps: { connect: fakeConnect({ repository: { removeRepository } }) },
  });
  expect([result.code, removed.length]).toEqual([code, removals]);
});

test("repo rm --yes does not ask", async () => {
  const removeRepository = async () => ({});
  const deps = { connect: fakeConnect({ repository: { removeRepository } }) };
  expect(await runFakeCli("repo rm a --yes", { deps })).toEqual({ code: 0, stdout: "removed a\n", stderr: "" });
  expect(JSON.parse((await runFakeCli("repo rm a --yes --json", { deps })).stdout)).toEqual({ relative_path: "a", removed: true });
});

test("a node that cannot be reached is one line and a hint that names it", async () => {
  const status = () => Promise.reject(new CodedError("node_unavailable", "no node answered", { address: "127.0.0.1:8075", grpcCode: 14 }));
  const { code, stderr } = await runFakeCli("status", { deps: { connect: fakeConnect({ cluster: { status } }) } });
  expect(code).toBe(1);
  expect(stderr.split("\n")).toEqual([
    "gitaly: no node answered (address: 127.0.0.1:8075)",
    "hint: is a node running at http://127.0.0.1:8075? start one with: npx gitaly serve; or name another with --addr URL, which takes its gRPC address",
    "",
  ]);
});

test("a node that answers that it cannot serve is not taken for absent", async () => {
  const status = () => Promise.reject(new CodedError("node_unavailable", "the database is away", { node: "n1", grpcCode: 14 }));
  const { code, stderr } = await runFakeCli("status", { deps: { connect: fakeConnect({ cluster: { status } }) } });
  expect([code, stderr]).toEqual([1, "gitaly: the database is away (node: n1)\n"]);
});

test("a call that the node does not know is a failure, not bad usage", async () => {
  const status = () => Promise.reject(new CodedError("not_built_yet", "unknown method", { grpcCode: 12 }));
  const { code, stderr } = await runFakeCli("status", { deps: { connect: fakeConnect({ cluster: { status } }) } });
  expect([code, stderr]).toEqual([1, "gitaly: unknown method\n"]);
});

test("a node that never answers ends the command after a minute", async () => {
  const clock = new StandingClock();
  const status = (_: unknown, { signal }: { signal: AbortSignal }) => {
    setImmediate(() => clock.advance(60_000));
    return new Promise<never>((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
  };
  const { code, stderr } = await runFakeCli("status", { deps: { clock, connect: fakeConnect({ cluster: { status } }) } });
  expect([code, stderr]).toEqual([1, "gitaly: deadline passed (afterMs: 60000)\n"]);
});

test("a defect of ours is one line without a stack", async () => {
  const status = () => Promise.reject(new TypeError("x is not a function\u001b[31m"));
  const { code, stderr } = await runFakeCli("status", { deps: { connect: fakeConnect({ cluster: { status } }) } });
  expect([code, stderr]).toEqual([1, "gitaly: x is not a function\ufffd[31m\n"]);
});

test("check prints each result and ends with 1 when one fails", async () => {
  const checks = (ok: boolean) =>
    async function* () {
      yield { name: "git", ok: true, message: "2.44.0" };
      yield { name: "object store", ok, message: ok ? "" : "refuses create-only writes" };
    };
  const loadConfig = () => ({ advertiseHost: undefined, auth: { token: undefined }, ignored: ["bin_dir"] });
  const good = await runFakeCli("check", { deps: { loadConfig, runChecks: checks(true) } });
  expect(good).toEqual({
    code: 0,
    stdout: "ok    configuration: ignored, they have no effect here: bin_dir\nok    git: 2.44.0\nok    object store\n",
    stderr: "",
  });
  const bad = await runFakeCli("check --json --data-dir d", { deps: { loadConfig, runChecks: checks(false) } });
  expect(bad.code).toBe(1);
  expect(JSON.parse(bad.stdout)).toEqual([
    { name: "configuration", ok: true, message: "ignored, they have no effect here: bin_dir" },
    { name: "git", ok: true, message: "2.44.0" },
    { name: "object store", ok: false, message: "refuses create-only writes" },
  ]);
});

test("config show prints the merged file, or its settings as JSON", async () => {
  const settings = [
    { key: "cluster.hash_seed", value: 2n ** 64n - 1n, from: "gitaly.toml:1" },
    { key: "data_dir", value: undefined, from: "default" },
  ];
  const showConfig = () => ({ toml: "a = 1\nb = '\u009b'\n", settings });
  expect((await runFakeCli("config show", { deps: { showConfig } })).stdout).toBe("a = 1\nb = '\ufffd'\n");
  const json = await runFakeCli("config show --json", { deps: { showConfig } });
  expect(JSON.parse(json.stdout)).toEqual([
    { key: "cluster.hash_seed", value: "18446744073709551615", from: "gitaly.toml:1" },
    { key: "data_dir", value: null, from: "default" },
  ]);
});
