import { rm } from "node:fs/promises";
import { Readable } from "node:stream";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { neverAborted, type RepositoryName, toByteString } from "../../src/base/index.ts";
import type { RefResult, RefUpdate } from "../../src/refs/index.ts";
import type { Repositories, RepositoryWrite } from "../../src/repository/index.ts";
import type { Origin } from "../../src/repository/write/write-request.ts";
import { packOf } from "../support/git/git-fixture-push.ts";
import { TempRepo } from "../support/git/temp-repo.ts";
import { codeOf, named, plain, type RepositoriesUnderTest, repositoryScenes } from "../support/repository/repository-scenes.ts";

const zero = "0".repeat(40);

/** What every kind of repositories does, seen through stock git and through the interface. */
export function repositoriesCompliance(title: string, start: () => Promise<RepositoriesUnderTest>): void {
  describe(title, () => {
    let kind: RepositoriesUnderTest;
    let repositories: Repositories;
    beforeAll(async () => {
      kind = await start();
      repositories = kind.repositories;
    });
    afterAll(() => kind[Symbol.asyncDispose]());

    const { scene, refsOf, headOf } = repositoryScenes(() => kind);
    const commit = async (name: RepositoryName, commands: readonly RefUpdate[], atomic = false): Promise<readonly RefResult[]> => {
      await using write = await repositories.write(name, neverAborted);
      return await write.commit({ origin: "client", commands, atomic, pack: undefined }, neverAborted);
    };
    const reasons = (results: readonly RefResult[]) => results.map((result) => (result.status === "ok" ? "ok" : result.reason));

    test("a repository exists from its creation to its removal, and its name is free at once", async () => {
      const name = named("life/a.git");
      const find = () => repositories.exists(name, neverAborted);
      expect(await find()).toBe(false);
      expect(await codeOf(repositories.open(name, neverAborted))).toBe("repository_not_found");
      expect(await codeOf(repositories.write(name, neverAborted))).toBe("repository_not_found");
      expect(await codeOf(repositories.remove(name, neverAborted))).toBe("repository_not_found");
      expect(await codeOf(repositories.setHead(name, "refs/heads/x", neverAborted))).toBe("repository_not_found");
      await repositories.create(name, plain, neverAborted);
      expect(await find()).toBe(true);
      expect(await codeOf(repositories.create(name, plain, neverAborted))).toBe("repository_exists");
      await repositories.remove(name, neverAborted);
      expect(await find()).toBe(false);
      await repositories.create(name, { ...plain, head: "refs/heads/again" }, neverAborted);
      expect(await headOf(name)).toBe("refs/heads/again");
    });

    test("of several that create or remove one repository at once, exactly one succeeds", async () => {
      const name = named("life/race.git");
      for (let round = 0; round < 3; round++) {
        const created = await Promise.all([1, 2, 3, 4].map(() => codeOf(repositories.create(name, plain, neverAborted))));
        expect(created.sort()).toEqual(["repository_exists", "repository_exists", "repository_exists", undefined]);
        const removed = await Promise.all([1, 2, 3].map(() => codeOf(repositories.remove(name, neverAborted))));
        expect(removed.sort()).toEqual(["repository_not_found", "repository_not_found", undefined]);
      }
    });

    test("a draft appears with all its refs and hooks when it is committed, unless a ref is rejected or the name is taken by then", async () => {
      await using work = await TempRepo.create();
      const newOid = await work.commit("a", "1");
      await work.git("tag", "-m", "Tag", "v1");
      const tag = { ref: "refs/tags/v1", oldOid: zero, newOid: await work.git("rev-parse", "v1") };
      const pack = await packOf(work, tag.newOid, newOid, ...(await work.git("rev-parse", "HEAD^{tree}", "HEAD:a")).split("\n"));
      const name = named("life/draft.git");
      const hooks = [{ path: "pre-receive", type: "file", mode: 0o755, content: Buffer.from("#!/bin/sh\nexit 1\n") }] as const;
      const draft = () => repositories.draft(name, { ...plain, hooks }, neverAborted);
      const push = (write: RepositoryWrite, branches: string[], origin: Origin = "bundle") => {
        const updates = [...branches.map((branch) => ({ ref: `refs/heads/${branch}`, oldOid: zero, newOid })), tag];
        return write.push({ origin, commands: updates, atomic: true, pack: Readable.from([pack]) }, neverAborted);
      };
      await using rejected = await draft();
      await using winner = await draft();
      await using loser = await draft();
      expect(await push(rejected, ["a", "a/b"])).toMatchObject([
        { problem: "atomic" },
        { problem: "name conflict" },
        { problem: "atomic" },
      ]);
      expect(await repositories.exists(name, neverAborted)).toBe(false);
      expect(reasons(await push(winner, ["trunk"]))).toEqual(["ok", "ok"]);
      expect(await codeOf(push(loser, ["late"], "import"))).toBe("repository_exists");
      expect(await codeOf(draft())).toBe("repository_exists");

      await using version = await repositories.open(name, neverAborted);
      expect([version.head, ...version.refs.withPrefix("refs/")]).toEqual([
        "refs/heads/trunk",
        { name: "refs/heads/trunk", oid: newOid },
        { name: tag.ref, oid: tag.newOid, peeled: newOid },
      ]);
      expect(await version.fsck(neverAborted)).toBe("");
      expect(await repositories.customHooks.get(name, neverAborted)).toEqual(hooks);
    });

    test("an empty repository can be cloned, and the clone starts on its branch", async () => {
      await using s = await scene({ head: "refs/heads/trunk", headChosen: true });
      await using clone = await TempRepo.create({ init: false });
      await clone.git("clone", "-q", s.url, ".");
      expect(await clone.git("symbolic-ref", "HEAD")).toBe("refs/heads/trunk");
      expect(await refsOf(s.name)).toEqual({});
    });

    test("every form of a revision finds its object", async () => {
      await using s = await scene();
      const first = await s.work.commit("a.txt", "one\n");
      const second = await s.work.commit("a.txt", "two\n");
      await s.work.git("tag", "-m", "one", "v1", first);
      await s.work.git("push", "-q", "origin", "main", "v1");
      await using version = await repositories.open(s.name, neverAborted);
      const find = async (revision: string, as: "any" | "commit" = "commit") =>
        (await version.readObject(revision, { as }, neverAborted))?.oid;
      for (const revision of ["main", "refs/heads/main", "heads/main", "HEAD", "@", "main^0", second, second.slice(0, 10)]) {
        expect([revision, await find(revision)]).toEqual([revision, second]);
      }
      for (const revision of ["main~1", "HEAD^", "v1", "v1^{}", first]) expect([revision, await find(revision)]).toEqual([revision, first]);
      expect(await find("v1", "any")).toBe(await s.work.git("rev-parse", "v1"));
      for (const revision of ["nothing", "main~2", "f".repeat(40)]) expect([revision, await find(revision)]).toEqual([revision, undefined]);
      expect(await codeOf(find("--all"))).toBe("invalid_argument");
      expect([...version.refs.withPrefix("refs/tags/")][0]).toMatchObject({ name: "refs/tags/v1", peeled: first });
    });

    test("a version stays as it was while the repository goes on", async () => {
      await using s = await scene();
      const first = await s.work.commit("a.txt", "one\n");
      await s.work.git("push", "-q", "origin", "main");
      await using version = await repositories.open(s.name, neverAborted);
      const second = await s.work.commit("a.txt", "two\n");
      await s.work.git("push", "-q", "origin", "main", "main:new");
      expect([...version.refs.withPrefix("")].map(({ name, oid }) => [name, oid])).toEqual([["refs/heads/main", first]]);
      expect(await refsOf(s.name)).toEqual({ "refs/heads/main": second, "refs/heads/new": second });
    });

    test("clones and fetches bring all objects, in every version of the protocol", async () => {
      await using s = await scene();
      await s.work.commit("a.txt", "one\n");
      await s.work.git("push", "-q", "origin", "main");
      for (const version of ["0", "1", "2"]) {
        await using clone = await TempRepo.create({ init: false });
        await clone.git("-c", `protocol.version=${version}`, "clone", "-q", s.url, ".");
        const next = await s.work.commit("a.txt", `${version}\n`);
        await s.work.git("push", "-q", "origin", "main");
        await clone.git("-c", `protocol.version=${version}`, "fetch", "-q", "origin");
        expect(await clone.git("rev-parse", "origin/main")).toBe(next);
        await clone.git("fsck", "--strict");
      }
    });

    test("each ref of a push moves only from the value that the client names", async () => {
      await using s = await scene();
      const one = await s.work.commit("a.txt", "one\n");
      const two = await s.work.commit("a.txt", "two\n");
      await s.work.git("push", "-q", "origin", "main", `${one}:refs/heads/old`);
      const results = await commit(s.name, [
        { ref: "refs/heads/old", oldOid: one, newOid: two },
        { ref: "refs/heads/main", oldOid: one, newOid: one },
        { ref: "refs/heads/gone", oldOid: one, newOid: two },
        { ref: "refs/heads/lost", oldOid: one, newOid: zero },
        { ref: "refs/heads/new", oldOid: zero, newOid: one },
        { ref: "refs/heads/new/below", oldOid: zero, newOid: one },
        { ref: "refs/heads/a..b", oldOid: zero, newOid: one },
      ]);
      expect(reasons(results)).toEqual([
        "ok",
        `failed to update ref: expected ${one} but is at ${two}; fetch first`,
        `failed to update ref: expected ${one} but it does not exist; fetch first`,
        `failed to update ref: expected ${one} but it does not exist; fetch first`,
        "ok",
        "directory/file conflict with refs/heads/new",
        "funny refname",
      ]);
      expect(await refsOf(s.name)).toEqual({ "refs/heads/main": two, "refs/heads/new": one, "refs/heads/old": two });
    });

    test("a push is refused ref by ref, with a reason for people", async () => {
      await using s = await scene();
      await s.work.commit("a.txt", "one\n");
      const blob = await s.work.git("rev-parse", "HEAD:a.txt");
      await s.work.git("push", "-q", "origin", "main");
      const { code, stderr } = await s.work.tryGit("push", "origin", ":main", "main:ok", `${blob}:refs/heads/blob`, "main:main/below");
      expect(code).toBe(1);
      expect(stderr).toContain("deletion of the current branch prohibited");
      expect(stderr).toContain("a branch must point at a commit");
      expect(Object.keys(await refsOf(s.name))).toEqual(["refs/heads/main", "refs/heads/ok"]);
    });

    test("an atomic push moves all refs or none", async () => {
      await using s = await scene();
      const one = await s.work.commit("a.txt", "one\n");
      await s.work.git("push", "-q", "--atomic", "origin", "main", "main:a", "main:b");
      const two = await s.work.commit("a.txt", "two\n");
      const updates = [
        { ref: "refs/heads/a", oldOid: one, newOid: zero },
        { ref: "refs/heads/c", oldOid: zero, newOid: one },
        { ref: "refs/heads/b", oldOid: two, newOid: one },
      ];
      expect(reasons(await commit(s.name, updates, true))).toEqual([
        "atomic push failure",
        "atomic push failure",
        `failed to update ref: expected ${two} but is at ${one}; fetch first`,
      ]);
      expect(Object.keys(await refsOf(s.name))).toEqual(["refs/heads/a", "refs/heads/b", "refs/heads/main"]);
      expect(reasons(await commit(s.name, updates.slice(0, 2), true))).toEqual(["ok", "ok"]);
      expect(Object.keys(await refsOf(s.name))).toEqual(["refs/heads/b", "refs/heads/c", "refs/heads/main"]);
    });

    test("a branch can take the place of a directory of branches that the same push deletes", async () => {
      await using s = await scene();
      const one = await s.work.commit("a.txt", "one\n");
      await s.work.git("push", "-q", "origin", "main", "main:dir/a", "main:file");
      const results = await commit(s.name, [
        { ref: "refs/heads/dir", oldOid: zero, newOid: one },
        { ref: "refs/heads/dir/a", oldOid: one, newOid: zero },
        { ref: "refs/heads/file/b", oldOid: zero, newOid: one },
        { ref: "refs/heads/file", oldOid: one, newOid: zero },
      ]);
      expect(reasons(results)).toEqual(["ok", "ok", "ok", "ok"]);
      expect(Object.keys(await refsOf(s.name))).toEqual(["refs/heads/dir", "refs/heads/file/b", "refs/heads/main"]);
    });

    test("of several clients that create one ref at once, exactly one succeeds, also where all bring the same value", async () => {
      await using s = await scene();
      const one = await s.work.commit("a.txt", "one\n");
      await s.work.git("push", "-q", "origin", "main");
      for (const round of ["x", "y"]) {
        const update = { ref: `refs/heads/${round}`, oldOid: zero, newOid: one };
        const all = await Promise.all([1, 2, 3, 4].map(async () => reasons(await commit(s.name, [update]))[0]));
        expect(all.filter((reason) => reason === "ok")).toHaveLength(1);
        expect(all.filter((reason) => reason?.includes("reference already exists"))).toHaveLength(3);
      }
    });

    test("pushes to different branches at once all land", async () => {
      await using s = await scene();
      await s.work.commit("a.txt", "one\n");
      await s.work.git("push", "-q", "origin", "main");
      const clients = await Promise.all([1, 2, 3, 4, 5, 6].map(() => TempRepo.create()));
      const tips = await Promise.all(
        clients.map(async (client, index) => {
          const tip = await client.commit(`${index}.txt`, `${index}\n`);
          await client.git("push", "-q", s.url, `main:b${index}`);
          return [`refs/heads/b${index}`, tip];
        }),
      );
      expect(await refsOf(s.name)).toMatchObject(Object.fromEntries(tips) as object);
      await Promise.all(clients.map((client) => client[Symbol.asyncDispose]()));
    });

    test.each([
      [["topic", "master", "main"], "refs/heads/main"],
      [["topic", "master"], "refs/heads/master"],
      [["zebra", "ape"], "refs/heads/ape"],
    ])("the first push of %s makes HEAD %s, and later pushes leave it", async (branches, head) => {
      await using s = await scene();
      await s.work.commit("a.txt", "one\n");
      await s.work.git("push", "-q", "origin", ...branches.map((branch) => `main:refs/heads/${branch}`));
      expect(await headOf(s.name)).toBe(head);
      await s.work.git("push", "-q", "origin", "main:refs/heads/aaa");
      expect(await headOf(s.name)).toBe(head);
    });

    test("a HEAD that somebody chose stays through the first push, and can be changed later", async () => {
      await using s = await scene({ head: "refs/heads/trunk", headChosen: true });
      await using late = await scene();
      await repositories.setHead(late.name, "refs/heads/later", neverAborted);
      for (const { work, name } of [s, late]) {
        await work.commit("a.txt", "one\n");
        await work.git("push", "-q", "origin", "main");
        expect(await headOf(name)).not.toBe("refs/heads/main");
      }
      await repositories.setHead(s.name, toByteString("refs/heads/zweig-ü"), neverAborted);
      expect(await headOf(s.name)).toBe(toByteString("refs/heads/zweig-ü"));
      await repositories.setHead(s.name, "refs/heads/main", neverAborted);
      await using clone = await TempRepo.create({ init: false });
      await clone.git("clone", "-q", s.url, ".");
      expect(await clone.git("symbolic-ref", "HEAD")).toBe("refs/heads/main");
      for (const head of ["main", "refs/heads/a..b", "HEAD"]) {
        expect(await codeOf(repositories.setHead(s.name, head, neverAborted))).toBe("invalid_argument");
      }
    });

    test("a SHA-256 repository is pushed to and cloned", async () => {
      await using s = await scene({ objectFormat: "sha256" });
      const tip = await s.work.commit("a.txt", "one\n");
      await s.work.git("push", "-q", "origin", "main");
      await using clone = await TempRepo.create({ init: false });
      await clone.git("clone", "-q", s.url, ".");
      expect([tip.length, await clone.git("rev-parse", "HEAD")]).toEqual([64, tip]);
    });

    test("a push whose client is gone changes nothing", async () => {
      await using s = await scene();
      const one = await s.work.commit("a.txt", "one\n");
      await s.work.git("push", "-q", "origin", "main");
      await using write = await repositories.write(s.name, neverAborted);
      const push = {
        origin: "client" as const,
        commands: [{ ref: "refs/heads/x", oldOid: zero, newOid: one }],
        atomic: false,
        pack: undefined,
      };
      await expect(write.commit(push, AbortSignal.abort(new Error("client left")))).rejects.toThrow("client left");
      expect(Object.keys(await refsOf(s.name))).toEqual(["refs/heads/main"]);
    });

    test("objects that were not committed are gone with their write", async () => {
      await using s = await scene();
      const write = await repositories.write(s.name, neverAborted);
      const quarantineDir = await write.quarantineDir();
      await write[Symbol.asyncDispose]();
      await expect(rm(quarantineDir, { recursive: true })).rejects.toThrow("ENOENT");
    });

    test("a fork has the branches and tags of its source, and only their objects", async () => {
      await using s = await scene();
      const first = await s.work.commit("a.txt", "one\n");
      await s.work.git("tag", "-m", "one", "v1");
      await s.work.git("push", "-q", "origin", "main", "v1");
      const fork = named(`${s.path}-fork`);
      const hidden = named(`${s.path}-private`);
      await repositories.fork(s.name, fork, {}, neverAborted);
      expect(await refsOf(fork)).toEqual(await refsOf(s.name));
      expect(await codeOf(repositories.fork(s.name, fork, {}, neverAborted))).toBe("repository_exists");

      // A force-pushed commit, and one that only a ref outside of branches and tags names, are not for the fork's readers.
      const secret = await s.work.commit("secret.txt", "secret\n");
      await s.work.git("push", "-q", "origin", "main", "main:refs/merge-requests/1/head");
      await s.work.git("reset", "-q", "--hard", first);
      await s.work.git("push", "-q", "-f", "origin", "main");
      await repositories.fork(s.name, hidden, {}, neverAborted);
      expect(await refsOf(hidden)).toEqual(await refsOf(fork));
      for (const name of [fork, hidden]) {
        await using version = await repositories.open(name, neverAborted);
        expect(await version.readObject(first, { as: "commit" }, neverAborted)).toBeDefined();
        expect(await version.readObject(secret, { as: "commit" }, neverAborted)).toBeUndefined();
      }

      // What is written to one side never shows on the other, and the fork outlives its source.
      await s.work.git("push", "-q", `${kind.url}/${s.path}-fork`, `${secret}:refs/heads/own`);
      expect(Object.keys(await refsOf(s.name))).not.toContain("refs/heads/own");
      await repositories.remove(s.name, neverAborted);
      await using clone = await TempRepo.create({ init: false });
      await clone.git("clone", "-q", "--mirror", `${kind.url}/${s.path}-fork`, ".");
      expect(await clone.git("rev-parse", "own", "main")).toBe(`${secret}\n${first}`);
      await clone.git("fsck", "--full", "--strict");
    });

    test("a fork of one branch starts on it, and of a missing one there is none", async () => {
      await using s = await scene();
      const first = await s.work.commit("a.txt", "one\n");
      await s.work.commit("a.txt", "two\n");
      await s.work.git("push", "-q", "origin", "main", `${first}:refs/heads/old`);
      const fork = named(`${s.path}-old`);
      expect(await codeOf(repositories.fork(s.name, fork, { branch: "refs/heads/none" }, neverAborted))).toBe("not_found");
      expect(await repositories.exists(fork, neverAborted)).toBe(false);
      await repositories.fork(s.name, fork, { branch: "refs/heads/old" }, neverAborted);
      expect(await refsOf(fork)).toEqual({ "refs/heads/old": first });
      expect(await headOf(fork)).toBe("refs/heads/old");
    });

    test("what a listing shows of a repository fits its content", async () => {
      await using s = await scene();
      await s.work.commit("a.txt", "one\n");
      await s.work.git("push", "-q", "origin", "main", "main:other");
      await using version = await repositories.open(s.name, neverAborted);
      const info = await version.info(neverAborted);
      expect(info).toMatchObject({ path: s.path, objectFormat: "sha1", head: "refs/heads/main", refCount: 2, packCount: 1 });
      expect(info.sizeBytes).toBeGreaterThan(100);
    });

    test("the list has all repositories of a prefix in byte order, page by page", async (context) => {
      if (!kind.lists) return context.skip("this kind lists by way of a database server");
      const paths = ["l/a-b/c.git", "l/a.git", "l/a/b.git", "l/a/b/c.git", "l/a0.git", "l/b/ü.git", "l/b/z.git", "m.git"];
      for (const path of paths) await repositories.create(named(path), plain, neverAborted).catch(() => {});
      const pages: string[] = [];
      for (let after = ""; ; after = pages.at(-1) as string) {
        const page = await repositories.list({ storageName: "default", prefix: "l/", after, limit: 2 }, neverAborted);
        pages.push(...page.map(({ path }) => path));
        if (page.length < 2) break;
      }
      expect(pages).toEqual(["l/a-b/c.git", "l/a.git", "l/a/b.git", "l/a/b/c.git", "l/a0.git", "l/b/z.git", "l/b/ü.git"]);
    });
  });
}
