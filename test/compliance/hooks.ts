import { spawn } from "node:child_process";
import { readFile, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { identifyProcess } from "../../src/base/index.ts";
import { tempDir } from "../support/base/temp-dir.ts";
import { until } from "../support/base/until.ts";
import { type HookedRepositories, type StartHooked, writeHook } from "../support/hooks/hook-scenes.ts";
import { repositoryScenes } from "../support/repository/repository-scenes.ts";

/** What server hooks see of a push and can do about it, with every kind of repositories. */
export function hooksCompliance(title: string, start: StartHooked): void {
  describe(title, () => {
    let kind: HookedRepositories;
    let notes: Awaited<ReturnType<typeof tempDir>>;
    beforeAll(async () => {
      kind = await start();
      notes = await tempDir();
    });
    afterAll(async () => {
      await kind[Symbol.asyncDispose]();
      await notes[Symbol.asyncDispose]();
    });

    const { scene, refsOf } = repositoryScenes(() => kind);
    /** Also false for a dead process that nobody has reaped. */
    const runs = (pid: number) => identifyProcess(pid).startTime !== "";
    const note = (name: string) => join(notes.path, name);
    const noted = (name: string) => readFile(note(name), "utf8");
    const pushed = async (script: { readonly [hook: string]: string }, ...args: string[]) => {
      const s = await scene();
      for (const [name, body] of Object.entries(script)) await writeHook(kind.ownDir(s.path), name, body);
      const oid = await s.work.commit("a.txt", "one\n");
      const { code, stderr } = await s.work.tryGit("push", "-q", ...args, "origin", "main");
      return { ...s, oid, code, stderr, refs: await refsOf(s.name) };
    };

    test("hooks run in Gitaly's order, see the new objects before the refs move, and know who pushes", async () => {
      await writeHook(kind.commonDir, "pre-receive.d/90-common", `echo "common $GL_ID"`);
      const show = 'read old new ref; echo "$old $ref $(git cat-file -p $new:a.txt) $(git for-each-ref | wc -l)"';
      await using s = await pushed(
        {
          "pre-receive": `${show}; echo "$GL_ID $GL_USERNAME $GL_PROTOCOL $GL_REPOSITORY $GL_PROJECT_PATH"`,
          "pre-receive.d/b": "echo own b",
          "pre-receive.d/a": 'echo "own a $GIT_PUSH_OPTION_COUNT $GIT_PUSH_OPTION_0 $GIT_PUSH_OPTION_1"',
          "pre-receive.d/a~": "echo a left copy",
          update: 'echo "update $1 $2 $(git cat-file -t $3)" >&2',
          "post-receive":
            'read old new ref; echo "moved $ref $(git for-each-ref | wc -l) $(git cat-file -p $new:a.txt) $GIT_PUSH_OPTION_1"',
        },
        "-o",
        "ci.skip",
        "-o",
        "a=b",
      );
      const zero = "0".repeat(40);
      expect(s.code, s.stderr).toBe(0);
      expect(s.stderr.split("\n").map((line) => line.trimEnd())).toEqual([
        `remote: ${zero} refs/heads/main one 0`,
        "remote: user-7 ann http project-3 group/project",
        "remote: own a 2 ci.skip a=b",
        "remote: own b",
        "remote: common user-7",
        `remote: update refs/heads/main ${zero} commit`,
        "remote: moved refs/heads/main 1 one a=b",
        "",
      ]);
      expect(s.refs).toEqual({ "refs/heads/main": s.oid });
    });

    test("pre-receive refuses a whole push, update a single ref, and nothing after the first failure runs", async () => {
      await using all = await pushed({
        "pre-receive": "echo no such day; exit 3",
        "pre-receive.d/later": "echo later",
        update: "echo later",
      });
      expect(all.code).toBe(1);
      expect(all.stderr).toMatch(/remote: no such day\s.*main -> main \(pre-receive hook declined\)/s);
      expect(all.stderr).not.toContain("later");
      expect(all.refs).toEqual({});

      await using one = await pushed({ update: '[ "$1" != refs/heads/closed ]', "post-receive": `cat >${note("one")}` });
      await one.work.commit("a.txt", "two\n");
      const mixed = await one.work.tryGit("push", "-q", "origin", "main:open", "main:closed");
      expect(mixed.stderr).toMatch(/main -> closed \(hook declined\)/);
      expect(Object.keys(await refsOf(one.name))).toEqual(["refs/heads/main", "refs/heads/open"]);
      expect(await noted("one")).toMatch(/^0{40} [0-9a-f]{40} refs\/heads\/open\n$/);
      const atomic = await one.work.tryGit("push", "-q", "--atomic", "origin", "main:more", "main:closed");
      expect(atomic.stderr).toMatch(/main -> more \(atomic push failure\)/);
      expect(Object.keys(await refsOf(one.name))).toEqual(["refs/heads/main", "refs/heads/open"]);
    });

    test("hooks see deletions, and cannot move refs before the push does", async () => {
      const moves = 'git update-ref refs/heads/own "$new" 2>&1 | grep -o "forbidden.*"';
      await using s = await pushed({ "pre-receive": `read old new ref; echo "$old $new $ref" >>${note("deleted")}; ${moves}; exit 0` });
      expect(s.stderr).toContain("remote: forbidden inside quarantine environment");
      await s.work.git("push", "-q", "origin", "main:more");
      expect((await s.work.tryGit("push", "-q", "origin", ":more")).code).toBe(0);
      expect((await noted("deleted")).split("\n")[2]).toBe(`${s.oid} ${"0".repeat(40)} refs/heads/more`);
      expect(await refsOf(s.name)).toEqual({ "refs/heads/main": s.oid });
    });

    test("a hook that is skipped or cannot start says why, without its path", async () => {
      await using s = await scene();
      const dir = kind.ownDir(s.path);
      await s.work.commit("a.txt", "one\n");
      await writeHook(dir, "pre-receive", "exit 1", 0o644);
      await writeHook(dir, "update.d/.gitkeep", "", 0o644);
      const skipped = await s.work.tryGit("push", "-q", "origin", "main");
      expect([skipped.code, skipped.stderr.match(/hint: .*: it is [\w ]+\w/g)?.sort()]).toEqual([
        0,
        ['hint: pre-receive hook "pre-receive" is skipped: it is not executable for the node'],
      ]);
      await symlink("missing", join(dir, "update"));
      const dangling = await s.work.tryGit("push", "-q", "origin", "main:other");
      expect([dangling.code, dangling.stderr]).toEqual([
        1,
        expect.stringContaining('"update" cannot be run: it is a dangling symbolic link'),
      ]);
      await rm(join(dir, "update"));
      const push = async (script: string | Buffer) => {
        await writeFile(join(dir, "update"), script, { mode: 0o755 });
        return await s.work.tryGit("push", "-q", "origin", "main:other");
      };
      for (const [script, cause] of [
        ["#!/no/such/program\n", "its interpreter /no/such/program is missing"],
        ["#!/usr/bin/env no-such-program\n", "its interpreter no-such-program is missing"],
        ["#!/bin/sh\r\nexit 0\r\n", "it has CRLF line endings"],
        ["#!/usr/bin/env sh\r\nexit 0\r\n", "it has CRLF line endings"],
        [Buffer.from("\uFEFF#!/bin/sh\n", "utf16le"), "it is saved as UTF-16"],
      ] as const) {
        const { stderr } = await push(script);
        expect(stderr).toContain(`update hook "update" cannot be run: ${cause}`);
        expect(stderr).toContain("main -> other (hook cannot be run on the server)");
        if (typeof script === "string") expect(stderr).not.toContain(dir);
      }
      expect((await push("#!/usr/bin/env sh\nexit 127\n")).stderr).toContain("(hook declined)");
      // As under git, sh runs it.
      expect(await push("\uFEFF#!/bin/sh\nexit 0\n")).toMatchObject({
        code: 0,
        stderr: expect.stringContaining("a BOM hides its #! line"),
      });
    });

    test("10 MB of output are cut, and the push goes on", async () => {
      await using s = await pushed({
        "pre-receive": "yes 0123456789abcdef | head -c 10000000",
        update: "head -c 3000000 /dev/zero | tr '\\0' x >&2",
      });
      expect(s.code).toBe(0);
      expect(s.stderr.length).toBeLessThan(200_000);
      expect(s.stderr).toContain("the remaining output of the server's hooks is truncated");
    });

    test("a hook that hangs is killed with its children when its time is up, and the push is refused", async () => {
      await using hasty = await start({ timeoutMs: 1000 });
      const { scene: hastyScene } = repositoryScenes(() => hasty);
      await using s = await hastyScene();
      await writeHook(hasty.ownDir(s.path), "pre-receive", `trap "" TERM; sleep 1000 & echo $! >${note("hung")}; wait; sleep 1000`);
      await s.work.commit("a.txt", "one\n");
      const { code, stderr } = await s.work.tryGit("push", "-q", "origin", "main");
      expect(code).toBe(1);
      expect(stderr).toMatch(/main -> main \(the server's hooks timed out\)/);
      expect(runs(Number(await noted("hung")))).toBe(false);
    });

    test("a hook is killed when the client leaves", async () => {
      const s = await scene();
      await writeHook(
        kind.ownDir(s.path),
        "pre-receive",
        `echo $$ >${note("left.new")}; mv ${note("left.new")} ${note("left")}; sleep 1000`,
      );
      await s.work.commit("a.txt", "one\n");
      const client = spawn("git", ["push", "-q", "origin", "main"], { cwd: s.work.dir, detached: true, stdio: "ignore" });
      await until("the hook runs", async () => (await noted("left").catch(() => "")) !== "");
      process.kill(-(client.pid as number), "SIGKILL");
      const pid = Number(await noted("left"));
      await until("the hook is gone", () => !runs(pid));
      expect(await refsOf(s.name)).toEqual({});
      await s.work[Symbol.asyncDispose]();
    });

    test("what post-receive has not heard when its node ends, it hears from the next one", async () => {
      const first = await start();
      const { scene: firstScene } = repositoryScenes(() => first);
      await using s = await firstScene();
      const begins = `[ -e ${note("begun")} ] || { >${note("begun")}; sleep 1000; }`;
      await writeHook(first.ownDir(s.path), "post-receive", `${begins}; cat >${note("told.new")}; mv ${note("told.new")} ${note("told")}`);
      const oid = await s.work.commit("a.txt", "one\n");
      const pushing = s.work.tryGit("push", "-q", "origin", "main");
      await until("the hook runs", () =>
        noted("begun").then(
          () => true,
          () => false,
        ),
      );
      await first.stop();
      await pushing;
      await using _second = await start({}, first);
      await until("the hook has heard", () =>
        noted("told").then(
          () => true,
          () => false,
        ),
      );
      expect(await noted("told")).toBe(`${"0".repeat(40)} ${oid} refs/heads/main\n`);
    });

    test("post-receive hears again of a push that it could not hear of, or not to the end, before its node ended", async () => {
      const first = await start();
      const { scene: firstScene } = repositoryScenes(() => first);
      await using s = await firstScene();
      const hear = (shell?: string) =>
        writeHook(first.ownDir(s.path), "post-receive", `read old new ref; echo "$ref" >>${note("cut")}; sleep 1000; exit 0`, 0o755, shell);
      await s.work.commit("a.txt", "one\n");
      await hear("/no/such/program");
      await s.work.git("push", "-q", "origin", "main:one");
      await hear();
      const pushing = s.work.tryGit("push", "-q", "origin", "main:two");
      await until("the hook runs", async () => (await noted("cut").catch(() => "")) !== "");
      await first.stop();
      await pushing;
      await writeHook(first.ownDir(s.path), "post-receive", `cat >>${note("cut")}`);
      await using _second = await start({}, first);
      await until("the hook has heard", async () => (await noted("cut")).split("\n").length > 3);
      expect((await noted("cut")).match(/refs.*/g)?.sort()).toEqual(["refs/heads/one", "refs/heads/two", "refs/heads/two"]);
    });

    test("a child that a hook leaves behind does not hold up the push", async () => {
      await using s = await pushed({ "pre-receive": `echo before; sleep 30 & echo $! >${note("stays")}; echo after` });
      expect(s.code).toBe(0);
      expect(s.stderr).toMatch(/remote: before\s+remote: after/);
      const pid = Number(await noted("stays"));
      expect(runs(pid)).toBe(true);
      process.kill(pid, "SIGKILL");
    });
  });
}
