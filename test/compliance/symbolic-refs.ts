import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { neverAborted } from "../../src/base/index.ts";
import type { Repositories } from "../../src/repository/index.ts";
import { TempRepo } from "../support/git/temp-repo.ts";
import { codeOf, named, type RepositoriesUnderTest, repositoryScenes } from "../support/repository/repository-scenes.ts";

/** How every kind of repositories treats symbolic refs, seen through stock git. */
export function symbolicRefsCompliance(title: string, start: () => Promise<RepositoriesUnderTest>): void {
  describe(title, () => {
    let kind: RepositoriesUnderTest;
    let repositories: Repositories;
    beforeAll(async () => {
      kind = await start();
      repositories = kind.repositories;
    });
    afterAll(() => kind[Symbol.asyncDispose]());
    const { scene, refsOf } = repositoryScenes(() => kind);

    test("symbolic refs are listed as stock git lists them", async () => {
      await using s = await scene();
      await s.work.commit("a.txt", "one\n");
      await s.work.git("tag", "-m", "one", "v1");
      await s.work.git("push", "-q", "origin", "main", "main:master", "main:dev", "v1");
      await using twin = await TempRepo.create({ init: false });
      await twin.git("clone", "-q", "--mirror", s.url, ".");
      const make = async (name: string, target: string) => {
        await repositories.setSymbolicRef(s.name, name, target, neverAborted);
        await twin.git("symbolic-ref", name, target);
      };
      const expectSame = async () => {
        for (const version of ["0", "1", "2"]) {
          const list = (url: string) => s.work.git("-c", `protocol.version=${version}`, "ls-remote", "--symref", url);
          expect(await list(s.url)).toBe(await list(twin.dir));
        }
      };
      await make("refs/heads/master", "refs/heads/main");
      await make("refs/remotes/origin/HEAD", "refs/heads/master");
      await make("refs/tags/latest", "refs/tags/v1");
      await make("refs/heads/gone", "refs/heads/none");
      await expectSame();
      await repositories.setHead(s.name, "refs/heads/master", neverAborted);
      await twin.git("symbolic-ref", "HEAD", "refs/heads/master");
      await make("refs/remotes/origin/HEAD", "refs/heads/dev");
      await expectSame();
      await using clone = await TempRepo.create({ init: false });
      await clone.git("clone", "-q", s.url, ".");
      expect(await clone.git("symbolic-ref", "HEAD")).toBe("refs/heads/main");
    });

    test("a push to a symbolic ref moves its target, and deleting one leaves the target alone", async () => {
      await using s = await scene();
      const one = await s.work.commit("a.txt", "one\n");
      await s.work.git("push", "-q", "origin", "main", "main:dev");
      const lead = (name: string, target: string | undefined) => repositories.setSymbolicRef(s.name, name, target, neverAborted);
      const [main, master, dev, old] = ["refs/heads/main", "refs/heads/master", "refs/heads/dev", "refs/heads/old"] as const;
      await lead(master, main);
      await lead(old, dev);
      const two = await s.work.commit("a.txt", "two\n");
      const pushed = await s.work.tryGit("push", "--porcelain", "origin", "main:master");
      expect(pushed.stdout).toContain(`refs/heads/main:${master}\t`);
      expect(await refsOf(s.name)).toEqual({ [main]: two, [master]: two, [dev]: one, [old]: one });
      // Both names at once, with one value and with two.
      expect((await s.work.tryGit("push", "-f", "origin", `${one}:main`, `${one}:master`)).code).toBe(0);
      const refused = await s.work.tryGit(
        "push",
        "-f",
        "origin",
        `${two}:main`,
        ":dev",
        `${await s.work.commit("a.txt", "three\n")}:master`,
      );
      expect(refused.stderr.match(/multiple updates for this ref in one push/g)).toHaveLength(2);
      expect(await refsOf(s.name)).toEqual({ [main]: one, [master]: one });
      // Its target is gone. A push brings it back.
      await s.work.git("push", "-q", "origin", `${two}:refs/heads/old`);
      expect(await refsOf(s.name)).toEqual({ [main]: one, [master]: one, [dev]: two, [old]: two });
      expect((await s.work.tryGit("push", "--atomic", "origin", ":dev", ":old")).code).toBe(0);
      await s.work.git("push", "-q", "origin", ":master");
      await s.work.git("push", "-q", "origin", `${two}:refs/heads/old`);
      expect(await refsOf(s.name)).toEqual({ [main]: one, [old]: two });
      const blob = await s.work.git("rev-parse", "HEAD:a.txt");
      await lead("refs/remotes/origin/HEAD", main);
      expect((await s.work.tryGit("push", "-f", "origin", `${blob}:refs/remotes/origin/HEAD`)).stderr).toContain(
        "a branch must point at a commit",
      );
    });

    test("a symbolic ref takes no name whose loss would lose something, and never leads to itself", async () => {
      await using s = await scene();
      await s.work.commit("a.txt", "one\n");
      await s.work.git("push", "-q", "origin", "main", "main:old");
      await s.work.commit("a.txt", "two\n");
      await s.work.git("push", "-q", "origin", "main", "main:copy");
      const lead = (name: string, target?: string) =>
        codeOf(repositories.setSymbolicRef(s.name, `refs/heads/${name}`, target && `refs/heads/${target}`, neverAborted));
      expect(await lead("old", "main")).toBe("failed_precondition");
      expect(await lead("main/below", "main")).toBe("failed_precondition");
      expect(await lead("main", "main")).toBe("invalid_argument");
      expect(await lead("a..b", "main")).toBe("invalid_argument");
      expect(await lead("none")).toBe("not_found");
      expect(await lead("main")).toBe("not_found");
      expect(await codeOf(repositories.setSymbolicRef(s.name, "refs/heads/tag", "refs/tags/v1", neverAborted))).toBe("invalid_argument");
      expect(await codeOf(repositories.setSymbolicRef(named("none.git"), "refs/heads/a", "refs/heads/b", neverAborted))).toBe(
        "repository_not_found",
      );
      expect(await lead("copy", "main")).toBeUndefined();
      expect(await lead("main", "copy")).toBe("invalid_argument");
      expect((await s.work.tryGit("push", "origin", "main:copy/below")).stderr).toContain("directory/file conflict with refs/heads/copy");
      // HEAD and what led to the branch follow it.
      expect(await lead("trunk", "main")).toBeUndefined();
      await s.work.git("push", "-q", "origin", "main:new");
      expect(await lead("main", "new")).toBeUndefined();
      await using version = await repositories.open(s.name, neverAborted);
      expect([version.head, ...version.symbolicRefs.values()]).toEqual(Array(4).fill("refs/heads/new"));
      for (const name of ["copy", "trunk", "main"]) expect(await lead(name)).toBeUndefined();
      expect(Object.keys(await refsOf(s.name))).toEqual(["refs/heads/new", "refs/heads/old"]);
    });

    test("a fork has the symbolic refs of its source that lead to its own branches", async () => {
      await using s = await scene();
      await s.work.commit("a.txt", "one\n");
      await s.work.git("push", "-q", "origin", "main", "main:refs/keep/a");
      await repositories.setSymbolicRef(s.name, "refs/heads/master", "refs/heads/main", neverAborted);
      await repositories.setSymbolicRef(s.name, "refs/tags/kept", "refs/keep/a", neverAborted);
      await repositories.setSymbolicRef(s.name, "refs/remotes/origin/HEAD", "refs/heads/main", neverAborted);
      const [fork, single] = [named(`${s.path}-fork`), named(`${s.path}-single`)];
      await repositories.fork(s.name, fork, {}, neverAborted);
      await repositories.fork(s.name, single, { branch: "refs/heads/master" }, neverAborted);
      expect(Object.keys(await refsOf(fork))).toEqual(["refs/heads/main", "refs/heads/master", "refs/tags/kept"]);
      await using version = await repositories.open(fork, neverAborted);
      expect([...version.symbolicRefs]).toEqual([["refs/heads/master", "refs/heads/main"]]);
      expect(Object.keys(await refsOf(single))).toEqual(["refs/heads/master"]);
    });
  });
}
