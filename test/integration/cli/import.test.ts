import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { CodedError, neverAborted, systemClock } from "../../../src/base/index.ts";
import { openClient } from "../../../src/cli/open-client.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { GitLfsUser } from "../../support/lfs/git-lfs.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

interface Report {
  readonly created: number;
  readonly updated: number;
  readonly unchanged: number;
  readonly failed: number;
  readonly repositories: { relative_path: string; result: string; kept_refs: number; problems: { ref: string | null; reason: string }[] }[];
}

let nodes: ServerFixture;
let http = "";
let grpc = "";

/** Runs `gitaly repo import` against the node, with a memory of its own for each `machine`. */
async function importInto(
  args: readonly string[],
  machine = "m1",
  connect = openClient,
): Promise<{ code: number; report: Report; stderr: string }> {
  const env = { PATH: process.env["PATH"] ?? "", HOME: join(nodes.root, machine), XDG_STATE_HOME: join(nodes.root, machine) };
  const result = await runFakeCli(["repo", "import", "--addr", grpc, "--json", ...args], {
    env,
    deps: { clock: systemClock, connect },
  });
  if (result.stdout === "") throw new Error(result.stderr);
  return { code: result.code, report: JSON.parse(result.stdout) as Report, stderr: result.stderr };
}

/** A bare repository with one commit on `main`. */
async function makeSource(path: string, ...options: string[]): Promise<string> {
  const dir = join(nodes.root, path);
  await git("init", "-q", "--bare", "-b", "main", ...options, dir);
  await commit(dir, "main", `first of ${path}`);
  return dir;
}

/** Adds a commit to a branch of a bare repository; `orphan` begins a new history. */
async function commit(dir: string, branch: string, message: string, orphan = false): Promise<string> {
  const tree = (await git("-C", dir, "mktree")).trim();
  const parent = orphan ? undefined : (await runGit(["-C", dir, "rev-parse", "-q", "--verify", `refs/heads/${branch}`])).stdout.trim();
  const oid = (await git("-C", dir, "commit-tree", "-m", message, ...(parent ? ["-p", parent] : []), tree)).trim();
  await git("-C", dir, "update-ref", `refs/heads/${branch}`, oid);
  return oid;
}

async function expectEqual(source: string, path: string): Promise<void> {
  const refs = (from: string) => git("ls-remote", "--symref", from);
  expect(await refs(`${http}/${path.split("/").map(encodeURIComponent).join("/")}`)).toBe(await refs(source));
}

describe.each(["cluster", "standalone"] as const)("into a node that is %s", (kind) => {
  beforeAll(async () => {
    nodes = await ServerFixture.open();
    const storage = join(nodes.root, "storage");
    await mkdir(storage);
    const { server } = await nodes.start(
      "n1",
      {},
      {
        env: { GITALY_LFS_MAX_FILE_BYTES: "5" },
        ...(kind === "standalone" && { toml: `[[storage]]\nname = "default"\npath = "${storage}"\n` }),
      },
    );
    await server.whenReady(neverAborted);
    http = `http://${server.info.http}`;
    grpc = `http://${server.info.grpc}`;
  });

  afterAll(() => nodes[Symbol.asyncDispose]());

  test("a tree of repositories arrives with all refs and HEAD, also unborn, and what cannot be copied is named", async () => {
    const root = join(nodes.root, "tree");
    await mkdir(root);
    const plain = await makeSource("tree/team/plain.git");
    await git("-C", plain, "update-ref", "refs/merge-requests/1/head", "main");
    await git("-C", plain, "tag", "-a", "-m", "t", "v1", "main");
    const odd = await makeSource("tree/o d\u00fc #1%.git", "--object-format=sha256");
    await git("-C", odd, "branch", "-m", "main", "trunk");
    await git("init", "-q", "--bare", "-b", "develop", join(root, "empty.git"));
    // Borrows all its objects.
    await git("clone", "-q", "--bare", "--shared", plain, join(root, "fork.git"));
    await git("clone", "-q", plain, join(root, "work"));
    await git("-C", join(root, "work"), "update-ref", "refs/stash", "HEAD");
    const broken = await makeSource("tree/broken.git");
    await rm(join(broken, "objects"), { recursive: true });
    await mkdir(join(broken, "objects"));

    const { code, report, stderr } = await importInto([root, "--prefix", "in/"]);
    expect(code).toBe(1);
    expect(report).toMatchObject({ complete: true, created: 5, failed: 1 });
    expect(stderr).toMatch(
      /^gitaly: in\/broken\.git: the source lacks objects or is damaged; repair it .* \(reason: .*\)\ngitaly: in\/work: refs\/stash: .*\n$/m,
    );
    for (const name of ["team/plain.git", "o d\u00fc #1%.git", "fork.git"]) await expectEqual(join(root, name), `in/${name}`);
    const clone = join(nodes.root, "clone-of-empty");
    await git("clone", "-q", `${http}/in/empty.git`, clone);
    expect((await git("-C", clone, "symbolic-ref", "HEAD")).trim()).toBe("refs/heads/develop");
    // A source that cannot be read leaves no empty repository behind.
    expect((await runGit(["ls-remote", `${http}/in/broken.git`])).stderr).toContain("not found");
    expect((await importInto([root, "--prefix", "in"])).report).toMatchObject({ created: 0, updated: 0, unchanged: 5, failed: 1 });
  });

  test("while nobody else writes, a later import also deletes and rewinds what its source has deleted and rewound", async () => {
    const source = await makeSource("ours.git");
    const first = (await git("-C", source, "rev-parse", "main")).trim();
    await commit(source, "main", "second");
    await git("-C", source, "branch", "gone", "main");
    expect(await importInto([source])).toMatchObject({ code: 0, report: { created: 1 } });
    await expectEqual(source, "ours.git");
    await git("-C", source, "branch", "-D", "gone");
    await git("-C", source, "update-ref", "refs/heads/main", first);
    expect(await importInto([source, "--dry-run"])).toMatchObject({ code: 0, report: { updated: 1 } });
    expect(await importInto([source])).toMatchObject({ code: 0, report: { updated: 1, sent_bytes: expect.any(Number) } });
    await expectEqual(source, "ours.git");
  });

  test("what others have pushed to the cluster is lost only with --force", async () => {
    const source = await makeSource("shared.git");
    await git("-C", source, "branch", "still", "main");
    await importInto([source]);
    const clone = join(nodes.root, "other");
    await git("clone", "-q", `${http}/shared.git`, clone);
    await git("-C", clone, "commit", "-q", "--allow-empty", "-m", "theirs");
    await git("-C", clone, "push", "-q", "origin", "main", "main:new");
    const theirs = await git("ls-remote", `${http}/shared.git`, "refs/heads/main", "refs/heads/new");
    await commit(source, "main", "ours");
    const still = await commit(source, "still", "goes on");

    const careful = await importInto([source]);
    expect(careful).toMatchObject({
      code: 1,
      report: { updated: 1, repositories: [{ kept_refs: 1, problems: [{ ref: "refs/heads/main" }] }] },
    });
    expect(await git("ls-remote", `${http}/shared.git`, "refs/heads/main", "refs/heads/new")).toBe(theirs);
    expect(await git("ls-remote", `${http}/shared.git`, "refs/heads/still")).toContain(still);
    expect(await importInto([source, "--force"])).toMatchObject({ code: 0, report: { updated: 1 } });
    await expectEqual(source, "shared.git");
  });

  test("a machine that does not know the earlier import fast-forwards, and rewinds and deletes nothing", async () => {
    const source = await makeSource("elsewhere.git");
    const first = (await git("-C", source, "rev-parse", "main")).trim();
    await git("-C", source, "branch", "gone", "main");
    await commit(source, "main", "second");
    await importInto([source]);
    await git("-C", source, "branch", "-D", "gone");
    await commit(source, "main", "third");
    expect(await importInto([source], "m2")).toMatchObject({ code: 0, report: { updated: 1, repositories: [{ kept_refs: 1 }] } });
    const before = await git("ls-remote", `${http}/elsewhere.git`);
    await git("-C", source, "update-ref", "refs/heads/main", first);
    expect(await importInto([source], "m2")).toMatchObject({
      code: 1,
      report: { repositories: [{ problems: [{ ref: "refs/heads/main" }] }] },
    });
    expect(await git("ls-remote", `${http}/elsewhere.git`)).toBe(before);
  });

  test("a repository with another history is refused without --force, and one with another object format always", async () => {
    const mine = await makeSource("mine.git");
    await importInto([mine, "--as", "taken.git"]);
    const other = await makeSource("other.git");
    await commit(other, "main", "unrelated", true);
    const refused = await importInto([other, "--as", "taken.git"]);
    expect(refused.stderr).toMatch(/taken\.git: the repository exists with another history; --force replaces it/);
    await expectEqual(mine, "taken.git");
    expect(await importInto([other, "--as", "taken.git", "--force"])).toMatchObject({ code: 0 });
    await expectEqual(other, "taken.git");
    const sha256 = await makeSource("sha256.git", "--object-format=sha256");
    expect((await importInto([sha256, "--as", "taken.git", "--force"])).stderr).toMatch(/another object format/);
  });

  test("an LFS object above the node's limit is named with that limit", async () => {
    const [user, work] = [new GitLfsUser(join(nodes.root, "ann"), "ann"), join(nodes.root, "with-lfs")];
    await user.init(work, http);
    await user.commit(work, "large.bin", Buffer.from("123456"));
    const problems = [{ lfs_object: { path: "large.bin" }, reason: expect.stringContaining("lfs.max_file_bytes") }];
    expect(await importInto([work])).toMatchObject({ code: 1, report: { repositories: [{ result: "created", problems }] } });
  });

  test("a repository counts as created although its first push had to be retried", async () => {
    let pushes = 0;
    const losingFirstPush: typeof openClient = (...args) => {
      const client = openClient(...args);
      const { postReceivePack } = client.smartHttp;
      vi.spyOn(client.smartHttp, "postReceivePack").mockImplementation((...request) => {
        if (++pushes === 1) throw new CodedError("conflict", "another write won");
        return postReceivePack(...request);
      });
      return client;
    };
    const { report } = await importInto([await makeSource("retried.git")], "m1", losingFirstPush);
    expect([pushes, report]).toMatchObject([2, { created: 1, updated: 0, repositories: [{ changed_refs: 1 }] }]);
  });

  test("a URL that git can fetch is imported, and fetched again only when it has changed", async () => {
    const source = await makeSource("remote.git");
    await git("-C", source, "branch", "-m", "main", "trunk");
    const url = `file://${source}`;
    expect(await importInto([url, "--dry-run"])).toMatchObject({ code: 0, report: { created: 1 } });
    expect(await importInto([url])).toMatchObject({ code: 0, report: { created: 1 } });
    await expectEqual(source, "remote.git");
    expect(await importInto([url])).toMatchObject({ code: 0, report: { unchanged: 1 } });
    await commit(source, "trunk", "second");
    expect(await importInto([url])).toMatchObject({ code: 0, report: { updated: 1 } });
    await expectEqual(source, "remote.git");
    expect((await importInto([`file://${nodes.root}/nothing.git`])).stderr).toMatch(/nothing\.git: git ls-remote failed/);
  });

  test("sources that would take one another's place, passwords in URLs and missing directories are refused before any work", async () => {
    const one = await makeSource("d1/same.git");
    const two = await makeSource("d2/same.git");
    await writeFile(join(nodes.root, "file"), "");
    await expect(importInto([one, two])).rejects.toThrow(/would both become same\.git/);
    await expect(importInto(["https://user:secret@example.com/a.git"])).rejects.toThrow(/credential helper/);
    await expect(importInto([join(nodes.root, "missing")])).rejects.toThrow(/there is no directory/);
    await expect(importInto([join(nodes.root, "d1"), join(nodes.root, "d2"), "--as", "x"])).rejects.toThrow(
      /--as names a single repository/,
    );
  });

  test.each(["directory", "URL"])("symbolic refs follow their source, a %s", async (form) => {
    const path = `led-by-${form}.git`;
    const dir = await makeSource(path);
    const source = form === "URL" ? `file://${dir}` : dir;
    const lead = (ref: string, target: string) => git("-C", dir, "symbolic-ref", `refs/${ref}`, `refs/heads/${target}`);
    const expectImported = async (report: object) => {
      expect(await importInto([source])).toMatchObject({ code: 0, report });
      await expectEqual(dir, path);
    };
    await git("-C", dir, "branch", "dev", "main");
    await lead("heads/master", "main");
    await lead("remotes/origin/HEAD", "main");
    await git("-C", dir, "symbolic-ref", "HEAD", "refs/heads/master");
    await expectImported({ created: 1 });
    await expectImported({ unchanged: 1 });
    await commit(dir, "main", "second");
    await lead("heads/master", "dev");
    await git("-C", dir, "symbolic-ref", "--delete", "refs/remotes/origin/HEAD");
    await expectImported({ updated: 1 });
    // One becomes an ordinary branch, and an ordinary branch becomes symbolic.
    await git("-C", dir, "symbolic-ref", "HEAD", "refs/heads/main");
    await git("-C", dir, "symbolic-ref", "--delete", "refs/heads/master");
    await git("-C", dir, "branch", "master", "dev");
    await git("-C", dir, "branch", "-D", "dev");
    await lead("heads/dev", "main");
    await expectImported({ updated: 1 });
    // Another machine does not know the earlier imports, and removes nothing.
    await git("-C", dir, "symbolic-ref", "--delete", "refs/heads/dev");
    expect(await importInto([source], "m2")).toMatchObject({ code: 0, report: { repositories: [{ kept_refs: 1 }] } });
    await expectImported({ updated: 1 });
  });

  test("HEAD follows its source, also where the branch that it named is deleted there and makes room for others", async () => {
    const source = await makeSource("renamed.git");
    expect(await importInto([source])).toMatchObject({ code: 0 });
    await git("-C", source, "branch", "-m", "main", "trunk");
    await git("-C", source, "branch", "main/part", "trunk");
    expect(await importInto([source])).toMatchObject({ code: 0, report: { updated: 1 } });
    await expectEqual(source, "renamed.git");
    await git("-C", source, "symbolic-ref", "HEAD", "refs/heads/main/part");
    expect(await importInto([source])).toMatchObject({ code: 0, report: { updated: 1, repositories: [{ changed_refs: 1 }] } });
    await expectEqual(source, "renamed.git");
  });
});

test("a source may have more refs than one push takes", async () => {
  await using fixture = await ServerFixture.open();
  const { server } = await fixture.start("n1");
  await server.whenReady(neverAborted);
  [nodes, grpc] = [fixture, `http://${server.info.grpc}`];
  const dir = await makeSource("many.git");
  const oid = (await git("-C", dir, "rev-parse", "main")).trim();
  await writeFile(join(dir, "packed-refs"), Array.from({ length: 100_000 }, (_, at) => `${oid} refs/tags/${at}\n`).join(""));
  expect(await importInto([dir])).toMatchObject({ code: 0, report: { created: 1, repositories: [{ changed_refs: 100_001 }] } });
});
