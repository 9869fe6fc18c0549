import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { caseInsensitiveDisk, caseInsensitiveDiskMissing } from "../support/base/case-insensitive-disk.ts";
import { tempDir } from "../support/base/temp-dir.ts";
import { startPostgresCluster } from "../support/db/postgres-cluster.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { GitLfsUser } from "../support/lfs/git-lfs.ts";
import { peerSuite } from "../support/project/peer-suite.ts";
import { gitaly, startGitaly, startServe } from "../support/server/gitaly-process.ts";

const { missing, required } = peerSuite("case-insensitive-disk", caseInsensitiveDiskMissing());

/** Spellings that such a disk takes for one name: two cases, and the composed and decomposed form of é. */
const spellings = ["caf\u00e9", "CAF\u00c9", "cafe\u0301"] as const;

describe.skipIf(missing !== undefined && !required)("on a disk that ignores case and Unicode normalization", () => {
  let disk: Awaited<ReturnType<typeof caseInsensitiveDisk>>;
  beforeAll(async () => {
    disk = await caseInsensitiveDisk();
    writeFileSync(join(disk.path, spellings[0]), "");
    expect(spellings.filter((name) => !existsSync(join(disk.path, name)))).toEqual([]);
  });
  afterAll(() => disk[Symbol.asyncDispose]());

  test("a cluster keeps repositories, branches and LFS locks apart that differ only in spelling", async () => {
    await using client = await tempDir();
    await using database = await startPostgresCluster({ replicas: 0 });
    await using node = startGitaly(join(disk.path, "node"), ["--database", database.primary.url]);
    const { grpc, http } = await node.ready();
    const urlOf = (name: string) => `http://${http}/${encodeURIComponent(name)}.git`;
    const user = new GitLfsUser(join(client.path, "home"), "ann");
    const work = join(client.path, "work");
    await user.init(work, urlOf(spellings[0]));
    const commits: string[] = [];
    for (const name of spellings) {
      expect(await gitaly(["repo", "create", `${name}.git`, "--addr", `http://${grpc}`])).toMatchObject({ code: 0 });
      await user.commit(work, `${name}.bin`, Buffer.from(name));
      commits.push((await user.git(work, "rev-parse", "HEAD")).trim());
      await user.git(work, "push", "--quiet", urlOf(name), "main");
    }
    await user.git(work, "push", "--quiet", "origin", ...spellings.map((name, i) => `${commits[i]}:refs/heads/${name}`));
    for (const name of spellings) await user.git(work, "lfs", "lock", `${name}.bin`);

    for (const [i, name] of spellings.entries()) {
      expect(await git("ls-remote", urlOf(name), "main")).toBe(`${commits[i]}\trefs/heads/main\n`);
    }
    const clone = join(client.path, "clone");
    await user.git(client.path, "clone", "--quiet", "--branch", spellings[2], urlOf(spellings[0]), clone);
    for (const [i, name] of spellings.entries()) {
      expect(await user.git(clone, "rev-parse", `origin/${name}`)).toBe(`${commits[i]}\n`);
      expect(readFileSync(join(clone, `${name}.bin`), "utf8")).toBe(name);
    }
    const locks = JSON.parse(await user.git(clone, "lfs", "locks", "--json")) as { path: string }[];
    expect(locks.map(({ path }) => path).sort()).toEqual(spellings.map((name) => `${name}.bin`).sort());
    expect(await gitaly(["repo", "fork", `${spellings[0]}.git`, "fork.git", "--addr", `http://${grpc}`])).toMatchObject({ code: 0 });
    expect(await gitaly(["repo", "fsck", "fork.git", "--content", "--addr", `http://${grpc}`])).toMatchObject({ code: 0 });
  });

  test("a standalone node does not let another spelling reach a repository", async () => {
    await using dir = await tempDir();
    const [storage, config] = [join(disk.path, "storage"), join(dir.path, "gitaly.toml")];
    mkdirSync(storage);
    writeFileSync(config, `[[storage]]\nname = "default"\npath = ${JSON.stringify(storage)}\n`);
    const listeners = ["--listen-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"];
    await using node = startServe(dir.path, ["--config", config, "--data-dir", join(disk.path, "standalone"), ...listeners]);
    const { grpc, http } = await node.ready();
    const repo = (...args: string[]) => gitaly(["repo", ...args, "--addr", `http://${grpc}`]);
    const canRead = async (path: string) => (await runGit(["ls-remote", `http://${http}/${encodeURI(path)}`])).code === 0;
    const path = `team/${spellings[0]}.git`;
    expect(await repo("create", path)).toMatchObject({ code: 0 });

    const refusal = { stderr: expect.stringContaining("differs only in case") };
    for (const alias of [`team/${spellings[1]}.git`, `team/${spellings[2]}.git`, `Team/${spellings[0]}.git`]) {
      expect(await canRead(alias)).toBe(false);
      expect(await repo("rm", alias, "--yes")).toMatchObject(refusal);
    }
    for (const alias of ["Team/other.git", "+GITALY/tmp/other.git"]) expect(await repo("create", alias)).toMatchObject(refusal);
    expect(await canRead(path)).toBe(true);
  });
});
