import { execFileSync } from "node:child_process";
import { chmod, mkdtemp, open, readdir, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { CodedError, systemClock } from "../../../src/base/index.ts";
import type { RequestOf } from "../../../src/grpc/server/index.ts";
import { findCommit } from "../../../src/grpc/services/commit/find-commit.ts";
import { listCommits } from "../../../src/grpc/services/commit/list-commits.ts";
import { findDefaultBranchName } from "../../../src/grpc/services/ref/find-default-branch-name.ts";
import { listRefs } from "../../../src/grpc/services/ref/list-refs.ts";
import { createRepository } from "../../../src/grpc/services/repository/create-repository.ts";
import { removeRepository } from "../../../src/grpc/services/repository/remove-repository.ts";
import { repositoryExists } from "../../../src/grpc/services/repository/repository-exists.ts";
import { repositorySize } from "../../../src/grpc/services/repository/repository-size.ts";
import { messageCodec } from "../../../src/proto/index.ts";
import { makeHistory } from "../../support/git/history.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { collect, fakeMember, fakeView, repositoryMessage, ServicesFixture } from "../../support/grpc/services-fixture.ts";
import { type ServicesNode, startServicesNode } from "../../support/grpc/services-node.ts";

let dir: string;
let work: string;
const call = () => new ServicesFixture().call();
const repository = repositoryMessage("group/app.git");

beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), "services-"));
  work = join(dir, "work");
});
afterEach(() => rm(dir, { recursive: true, force: true }));

const create = ({ deps }: ServicesNode, objectFormat: "OBJECT_FORMAT_SHA1" | "OBJECT_FORMAT_SHA256" = "OBJECT_FORMAT_SHA1") =>
  createRepository(deps)(
    { repository, defaultBranch: Buffer.alloc(0), objectFormat, referenceBackend: "REFERENCE_BACKEND_UNSPECIFIED" },
    call(),
  );
const remove = ({ deps }: ServicesNode) => removeRepository(deps)({ repository }, call());
const commitAt = async ({ deps }: ServicesNode, revision: string) =>
  (await findCommit(deps)({ repository, revision: Buffer.from(revision, "latin1"), trailers: true }, call())).commit;
const refsOf = async ({ deps }: ServicesNode, patterns = ["refs/"], sortBy?: "COMMITTERDATE" | "CREATORDATE" | "AUTHORDATE") => {
  const request = {
    repository,
    patterns: patterns.map((pattern) => Buffer.from(pattern, "latin1")),
    head: false,
    sortBy: sortBy ? { key: sortBy, direction: "DESCENDING" as const } : null,
    pointingAtOids: [],
    peelTags: true,
    paginationParams: null,
    ignoreCase: false,
    excludePatterns: [],
    includeTaggerDate: false,
  };
  const messages = await collect(listRefs(deps)(request, call()));
  return messages.flatMap(({ references = [] }) => references).map(({ name, target }) => `${target} ${Buffer.from(name as Buffer)}`);
};
const clone = (node: ServicesNode, to: string, ...flags: string[]) =>
  git("clone", "-q", ...flags, `${node.url}/group/app.git`, join(dir, to));

async function commitFile(name: string, message: string): Promise<string> {
  await writeFile(join(work, name), `${name}\n`);
  await git("-C", work, "add", name);
  await git("-C", work, "commit", "-q", "-m", message);
  return (await git("-C", work, "rev-parse", "HEAD")).trim();
}

async function startWork(node: ServicesNode, ...flags: string[]): Promise<void> {
  await git("init", "-q", "-b", "main", ...flags, work);
  await git("-C", work, "remote", "add", "origin", `${node.url}/group/app.git`);
}

test("the cursor of ListCommits is a commit id while the cluster has a node that knows no other", async () => {
  await using node = await startServicesNode(dir);
  await create(node);
  await startWork(node);
  await commitFile("a", "A");
  const oid = await commitFile("b", "B");
  await git("-C", work, "push", "-q", "origin", "main");
  const codec = messageCodec<object, RequestOf<"ListCommits">>("gitaly.ListCommitsRequest");
  const request = codec.decode(codec.encode({ repository, revisions: ["main"], paginationParams: { limit: 1 } }));
  const cursorBeside = async (other: Parameters<typeof fakeMember>[1]) => {
    const view = () => fakeView([fakeMember("n1"), fakeMember("n2", other)]);
    return (await collect(listCommits({ ...node.deps, view })(request, call()))).at(-1)?.paginationCursor?.nextCursor;
  };
  expect(await cursorBeside({ version: "0.2.0" })).toBe(oid);
  expect(await cursorBeside({ version: "0.2.0", status: "left" })).toBe(btoa(`{"commit_id":"${oid}"}`));
});

test.each(["sha1", "sha256"] as const)("RPCs and clones see what stock git pushes to a new %s repository", async (format) => {
  await using node = await startServicesNode(dir);
  await create(node, format === "sha1" ? "OBJECT_FORMAT_SHA1" : "OBJECT_FORMAT_SHA256");
  await startWork(node, `--object-format=${format}`);
  const oid = await commitFile("a", "Subject\n\nBody.\n\nReviewed-by: R <r@x>");
  await git("-C", work, "push", "-q", "origin", "main");
  const commit = await commitAt(node, "main");
  expect(commit).toMatchObject({ id: oid, subject: Buffer.from("Subject"), parentIds: [] });
  expect(commit?.trailers).toEqual([{ key: Buffer.from("Reviewed-by"), value: Buffer.from("R <r@x>") }]);
  expect(await refsOf(node)).toEqual([`${oid} refs/heads/main`]);
  expect((await findDefaultBranchName(node.deps)({ repository, headOnly: false }, call())).name).toEqual(Buffer.from("refs/heads/main"));
  expect(Number((await repositorySize(node.deps)({ repository }, call())).size)).toBeGreaterThan(0);
  await clone(node, "clone");
  await git("-C", join(dir, "clone"), "fsck", "--strict");
  expect((await git("-C", join(dir, "clone"), "rev-parse", "HEAD")).trim()).toBe(oid);
});

test("a whole history can be pushed and cloned over each protocol, and ref patterns and dates match those of git", async () => {
  await using node = await startServicesNode(dir);
  await create(node);
  makeHistory(work, 300);
  await git("-C", work, "push", "-q", `${node.url}/group/app.git`, "refs/*:refs/*");
  const expected = async (...args: string[]) =>
    (await git("-C", work, "for-each-ref", "--format=%(objectname) %(refname)", ...args)).trim().split("\n").filter(Boolean);
  for (const patterns of [
    ["refs/"],
    ["refs/heads"],
    ["refs/tags/*"],
    ["refs/**/v*"],
    ["refs/tags/light-[0-9]*", "refs/heads/s*"],
    ["refs/t"],
  ]) {
    expect(await refsOf(node, patterns)).toEqual(await expected(...patterns));
  }
  for (const key of ["CREATORDATE", "COMMITTERDATE", "AUTHORDATE"] as const) {
    expect(await refsOf(node, ["refs/"], key)).toEqual(await expected(`--sort=-${key.toLowerCase()}`));
  }
  for (const version of ["0", "1", "2"]) {
    await git("-c", `protocol.version=${version}`, "clone", "-q", "--mirror", `${node.url}/group/app.git`, join(dir, `mirror-${version}`));
    await git("-C", join(dir, `mirror-${version}`), "fsck", "--strict");
    expect((await git("-C", join(dir, `mirror-${version}`), "rev-list", "--all", "--count")).trim()).toBe("300");
  }
  await clone(node, "shallow", "--depth=1");
  await clone(node, "partial", "--filter=blob:none");
});

test("a repository that was removed and created again under its name is empty, even on a node that cached the old one", async () => {
  await using node = await startServicesNode(dir, "n1");
  await using other = await startServicesNode(dir, "n2");
  await create(other);
  await startWork(node);
  const oid = await commitFile("secret", "secret");
  await git("-C", work, "push", "-q", "origin", "main");
  expect((await commitAt(node, oid))?.id).toBe(oid);
  await clone(node, "before");
  await remove(other);
  await expect(commitAt(node, oid)).rejects.toMatchObject({ code: "repository_not_found" });
  expect(await repositoryExists(node.deps)({ repository }, call())).toEqual({ exists: false });
  await create(other);
  expect(await refsOf(node)).toEqual([]);
  expect(await commitAt(node, oid)).toBeUndefined();
  await git("init", "-q", join(dir, "thief"));
  const fetch = await runGit(["-C", join(dir, "thief"), "fetch", `${node.url}/group/app.git`, oid]);
  expect(fetch.code).not.toBe(0);
});

test("removing a missing repository fails with the message that Gitaly's clients know", async () => {
  await using node = await startServicesNode(dir);
  await expect(remove(node)).rejects.toMatchObject({ code: "repository_not_found", message: "repository not found" });
});

test("a push that is sent twice with the same old value makes one generation, and the second one is refused", async () => {
  await using node = await startServicesNode(dir);
  await create(node);
  await startWork(node);
  await commitFile("a", "first");
  const oid = (await git("-C", work, "rev-parse", "HEAD")).trim();
  const pack = await git("-C", work, "pack-objects", "--all", "-q", join(dir, "lost")).then((name) => `lost-${name.trim()}.pack`);
  const command = `${"0".repeat(40)} ${oid} refs/heads/main\0report-status`;
  const body = async function* () {
    yield Buffer.from(`${(command.length + 4).toString(16).padStart(4, "0")}${command}0000`, "latin1");
    const handle = await open(join(dir, pack));
    yield* handle.createReadStream();
  };
  const push = async () => {
    const request = {
      name: { storageName: "default", relativePath: "group/app.git" },
      gitProtocol: "",
      signal: new AbortController().signal,
    };
    return Buffer.concat(await collect(await node.smartHttp.receivePack(request, body()))).toString();
  };
  expect(await push()).toContain("ok refs/heads/main\n");
  expect(await push()).toContain("ng refs/heads/main failed to update ref: reference already exists; fetch first\n");
  expect((await node.storage.newest("group/app.git", call().signal))?.n).toBe(2);
});

test("each of two nodes sees a push at once, whichever of them took it", async () => {
  await using first = await startServicesNode(dir, "n1");
  await using second = await startServicesNode(dir, "n2");
  await create(first);
  expect(await refsOf(second)).toEqual([]);
  await startWork(first);
  for (const name of ["a", "b", "c"]) {
    const oid = await commitFile(name, name);
    await git("-C", work, "push", "-q", "origin", "main");
    expect((await commitAt(second, oid))?.id).toBe(oid);
    expect(await refsOf(second)).toEqual([`${oid} refs/heads/main`]);
  }
});

test("after the store refused a push, a stale client is refused and the push through the other node stays", async () => {
  let broken = false;
  await using first = await startServicesNode(dir, "n1", {
    storage: (storage) =>
      new Proxy(storage, {
        get: (target, key) => {
          if (key === "publish" && broken)
            return () => Promise.reject(new CodedError("store_unavailable", "the object store does not answer"));
          const value: unknown = Reflect.get(target, key);
          return typeof value === "function" ? value.bind(target) : value;
        },
      }),
  });
  await using second = await startServicesNode(dir, "n2");
  await create(first);
  await startWork(first);
  await commitFile("base", "base");
  await git("-C", work, "push", "-q", "origin", "main");
  await clone(second, "other");
  await commitFile("c1", "c1");
  broken = true;
  const failed = await runGit(["-C", work, "push", "origin", "main"]);
  expect(failed.code).not.toBe(0);
  expect(failed.stderr).toContain("the object store does not answer");
  broken = false;
  await git("-C", join(dir, "other"), "commit", "-q", "--allow-empty", "-m", "c2");
  await git("-C", join(dir, "other"), "push", "-q", "origin", "main");
  await commitFile("c3", "c3");
  const stale = await runGit(["-C", work, "push", "origin", "main"]);
  expect(stale.code).not.toBe(0);
  expect((await commitAt(first, "main"))?.subject).toEqual(Buffer.from("c2"));
});

test("a branch can be deleted unless it is the current one, and the repository stays sound", async () => {
  await using node = await startServicesNode(dir);
  await create(node);
  await startWork(node);
  const oid = await commitFile("a", "a");
  await git("-C", work, "push", "-q", "origin", "main", "main:topic");
  await git("-C", work, "push", "-q", "origin", ":topic");
  expect(await refsOf(node)).toEqual([`${oid} refs/heads/main`]);
  const current = await runGit(["-C", work, "push", "origin", ":main"]);
  expect(current.code).not.toBe(0);
  await clone(node, "clone");
});

test("a branch whose name is another branch's directory needs a push that deletes the other one; then a cold node serves it too", async () => {
  await using node = await startServicesNode(dir, "n1");
  await create(node);
  await startWork(node);
  await commitFile("a", "a");
  await git("-C", work, "push", "-q", "origin", "main", "main:a");
  const oid = await commitFile("b", "b");
  const refused = await runGit(["-C", work, "push", "origin", "main:refs/heads/a/b"]);
  expect(refused.code).toBe(1);
  expect(refused.stderr).toContain("directory/file conflict with refs/heads/a");
  await git("-C", work, "push", "-q", "origin", ":a", "main:refs/heads/a/b");
  await using cold = await startServicesNode(dir, "n2");
  expect((await refsOf(cold)).filter((line) => line.includes("/a"))).toEqual([`${oid} refs/heads/a/b`]);
  expect((await commitAt(cold, "refs/heads/a/b"))?.id).toBe(oid);
  await clone(cold, "cold");
  await git("-C", join(dir, "cold"), "fsck", "--strict");
  expect((await git("-C", join(dir, "cold"), "rev-parse", "origin/a/b")).trim()).toBe(oid);
});

describe.each([".pack", ".idx"])("a cached %s", (extension) => {
  test.each(["lost a byte", "has a wrong byte"])("that %s is replaced before a clone or a reader of a commit notices", async (damage) => {
    let laterMs = 0;
    const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + laterMs };
    await using node = await startServicesNode(dir, "n1", { clock });
    await create(node);
    await startWork(node);
    const oid = await commitFile("a", "a");
    await git("-C", work, "push", "-q", "origin", "main");
    await clone(node, "before");
    const uses = [() => clone(node, "after"), () => commitAt(node, "main"), () => refsOf(node, ["refs/"], "CREATORDATE")];
    for (const use of uses) {
      // The cache trusts a file that it compared a short time ago.
      laterMs += 3_600_000;
      await damageFiles(node.cacheDir, extension, damage);
      await use();
    }
    await git("-C", join(dir, "after"), "fsck", "--strict");
    expect((await commitAt(node, "main"))?.id).toBe(oid);
  });
});

test("in a damaged copy, every form of revision still finds its commit", async () => {
  let laterMs = 0;
  const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + laterMs };
  await using node = await startServicesNode(dir, "n1", { clock });
  await create(node);
  await startWork(node);
  const first = await commitFile("a", "a");
  const second = await commitFile("b", "b");
  await git("-C", work, "tag", "-a", "-m", "v1", "v1");
  await git("-C", work, "push", "-q", "origin", "main", "v1", "main:refs/remotes/origin/main");
  const revisions = ["main", "@", "HEAD", "main^0", "main^{commit}", "v1", "v1^{}", "origin/main", second, second.slice(0, 10)];
  for (const [revision, oid] of [
    ...revisions.map((name) => [name, second] as const),
    ["main~1", first] as const,
    ["v1^", first] as const,
  ]) {
    laterMs += 3_600_000;
    await damageFiles(node.cacheDir, ".idx", "is full of zeros");
    expect([revision, (await commitAt(node, revision))?.id]).toEqual([revision, oid]);
  }
  expect(await commitAt(node, "main~2")).toBeUndefined();
  expect(await commitAt(node, "f".repeat(40))).toBeUndefined();
});

describe.each([".pack", ".idx"])("a push onto a damaged %s", (extension) => {
  test("succeeds at once if it contains whole objects", async () => {
    let laterMs = 0;
    const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + laterMs };
    await using node = await startServicesNode(dir, "n1", { clock });
    await create(node);
    await startWork(node);
    await commitFile("a", "a");
    await git("-C", work, "push", "-q", "origin", "main");
    await clone(node, "before");
    laterMs = 3_600_000;
    await damageFiles(node.cacheDir, extension, "is full of zeros");
    await git("-C", work, "commit", "-q", "--allow-empty", "-m", "b");
    await git("-C", work, "push", "-q", "origin", "main");
    await clone(node, "after");
    await git("-C", join(dir, "after"), "fsck", "--strict");
  });

  test("succeeds the second time if it contains deltas against unreadable objects", async () => {
    let laterMs = 0;
    const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + laterMs };
    await using node = await startServicesNode(dir, "n1", { clock });
    await create(node);
    await startWork(node);
    const lines = Array.from({ length: 2000 }, (_, i) => `${i * 7919}`);
    await writeFile(join(work, "long"), lines.join("\n"));
    await commitFile("long", "a");
    await writeFile(join(work, "long"), lines.join("\n"));
    await git("-C", work, "commit", "-q", "-a", "-m", "long");
    await git("-C", work, "push", "-q", "origin", "main");
    await clone(node, "before");
    laterMs = 3_600_000;
    await damageFiles(node.cacheDir, extension, "is full of zeros");
    await writeFile(join(work, "long"), [...lines, "more"].join("\n"));
    await git("-C", work, "commit", "-q", "-a", "-m", "longer");
    const { code, stderr } = await runGit(["-C", work, "push", "origin", "main"]);
    expect(code).not.toBe(0);
    expect(stderr).toContain("a damaged copy of the repository was removed; push again");
    await git("-C", work, "push", "-q", "origin", "main");
    await clone(node, "after");
    await git("-C", join(dir, "after"), "fsck", "--strict");
  });
});

/** Damages the cache's files of one kind and keeps their times, as a failing disk would. */
async function damageFiles(cacheDir: string, extension: string, damage: string): Promise<void> {
  const names = (await readdir(join(cacheDir, "artifacts"), { recursive: true })).filter((name) => name.endsWith(extension));
  expect(names.length).toBeGreaterThan(0);
  for (const name of names) {
    const file = join(cacheDir, "artifacts", name);
    const { size } = await stat(file);
    execFileSync("touch", ["-r", file, join(dir, "times")]);
    // git's packs are read-only, and only root could write to them anyway.
    await chmod(file, 0o600);
    await using handle = await open(file, "r+");
    if (damage === "lost a byte") await handle.truncate(size - 1);
    else if (damage === "is full of zeros") await handle.write(Buffer.alloc(size), 0, size, 0);
    else {
      const { buffer } = await handle.read(Buffer.alloc(1), 0, 1, size >> 1);
      await handle.write(Buffer.from([(buffer[0] ?? 0) ^ 0xff]), 0, 1, size >> 1);
    }
    execFileSync("touch", ["-r", join(dir, "times"), file]);
  }
}

test("the catalog notes each push", async () => {
  await using node = await startServicesNode(dir);
  await create(node);
  await startWork(node);
  await commitFile("a", "a");
  await git("-C", work, "push", "-q", "origin", "main", "main:b");
  await expect.poll(() => node.recorded.at(-1)).toMatchObject({ path: "group/app.git", generation: 2, refCount: 2, packCount: 1 });
});
