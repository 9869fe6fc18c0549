import { once } from "node:events";
import { connect } from "node:net";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../src/base/index.ts";
import { encodePkt } from "../../../src/git/protocol/pkt-line.ts";
import { createGitSessions, type Repositories } from "../../../src/repository/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { until } from "../../support/base/until.ts";
import { type GitDaemonFront, startGitDaemonFront } from "../../support/git/git-daemon-front.ts";
import { processesMentioning } from "../../support/git/git-fixture-processes.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { startServicesNode } from "../../support/grpc/services-node.ts";
import { named, plain } from "../../support/repository/repository-scenes.ts";
import { startStandaloneNode } from "../../support/repository/standalone-node.ts";

interface Started extends AsyncDisposable {
  readonly repositories: () => Repositories;
}

const modes: Record<string, (dir: string) => Promise<Started>> = {
  "in a cluster": async (dir) => {
    const node = await startServicesNode(dir);
    return { repositories: node.deps.repositories, [Symbol.asyncDispose]: () => node[Symbol.asyncDispose]() };
  },
  "on a plain disk": async (dir) => {
    const node = await startStandaloneNode(dir);
    return { repositories: () => node.repositories, [Symbol.asyncDispose]: () => node[Symbol.asyncDispose]() };
  },
};

describe.each(Object.keys(modes))("git over a connection that stays open, %s", (mode) => {
  let dir: Awaited<ReturnType<typeof tempDir>>;
  let node: Started;
  let front: GitDaemonFront;
  let count = 0;
  beforeAll(async () => {
    dir = await tempDir();
    node = await (modes[mode] as (typeof modes)[string])(dir.path);
    front = await startGitDaemonFront(createGitSessions(node.repositories as never, { clock: systemClock }));
  });
  afterAll(async () => {
    await front[Symbol.asyncDispose]();
    await node[Symbol.asyncDispose]();
    await dir[Symbol.asyncDispose]();
  });

  /** A new repository with two commits that were pushed, and the work tree that they came from. */
  async function scene(objectFormat: "sha1" | "sha256" = "sha1") {
    const path = `r${count++}.git`;
    await node.repositories().create(named(path), { ...plain, objectFormat }, neverAborted);
    const work = await TempRepo.create({ objectFormat });
    await work.commit("a.txt", "one\n");
    const tip = await work.commit("a.txt", "two\n");
    await work.git("remote", "add", "origin", `${front.url}/${path}`);
    await work.git("push", "-q", "origin", "main");
    front.errors.length = 0;
    return { path, url: `${front.url}/${path}`, work, tip, [Symbol.asyncDispose]: () => work[Symbol.asyncDispose]() };
  }

  test.each([0, 1, 2])("protocol version %i clones, fetches what is new, and clones a part", async (version) => {
    await using s = await scene();
    const protocol = ["-c", `protocol.version=${version}`];
    await using clone = await TempRepo.create({ init: false });
    await clone.git(...protocol, "clone", "-q", s.url, ".");
    expect(await clone.git("rev-parse", "HEAD")).toBe(s.tip);
    const next = await s.work.commit("b.txt", "three\n");
    await s.work.git("push", "-q", "origin", "main");
    await clone.git(...protocol, "fetch", "-q");
    expect(await clone.git("rev-parse", "origin/main")).toBe(next);
    await clone.git("fsck", "--strict");
    await using part = await TempRepo.create({ init: false });
    await part.git(...protocol, "clone", "-q", "--depth=1", "--filter=blob:none", "--no-checkout", s.url, ".");
    expect(await part.git("rev-list", "--count", "HEAD")).toBe("1");
    expect(await part.git("rev-list", "--objects", "--missing=print", "HEAD")).toMatch(/^\?/m);
    expect(front.errors).toEqual([]);
  });

  test("SHA-256, an empty repository and refs alone", async () => {
    await using s = await scene("sha256");
    await using clone = await TempRepo.create({ init: false });
    await clone.git("clone", "-q", s.url, ".");
    expect(await clone.git("rev-parse", "HEAD")).toBe(s.tip);
    await node.repositories().create(named("empty.git"), plain, neverAborted);
    await using elsewhere = await TempRepo.create({ init: false });
    for (const version of [0, 2]) {
      expect(await elsewhere.git("-c", `protocol.version=${version}`, "ls-remote", `${front.url}/empty.git`)).toBe("");
    }
    expect(await clone.git("ls-remote", s.url)).toBe(`${s.tip}\tHEAD\n${s.tip}\trefs/heads/main`);
    expect(front.errors).toEqual([]);
  });

  test("pushes of all kinds get their reports, although the client does not end the stream", async () => {
    await using s = await scene();
    await s.work.git("tag", "-a", "v1", "-m", "one");
    await s.work.git("push", "-q", "origin", "v1", "main:same");
    await s.work.git("push", "-q", "--atomic", "-o", "word", "origin", ":same", "main:other");
    expect((await s.work.tryGit("push", "origin", "main")).stderr).toContain("Everything up-to-date");
    // Large enough to be indexed on its way.
    await s.work.commit("large.bin", Buffer.from(Array.from({ length: 400_000 }, (_, i) => (i * i * 7) >> 5)).toString("base64"));
    await s.work.git("push", "-q", "origin", "main");
    const stale = await s.work.tryGit("push", "--force-with-lease=main:1111111111111111111111111111111111111111", "origin", "v1^{}:main");
    expect(stale.code).toBe(1);
    expect(await s.work.git("ls-remote", "--heads", "--tags", "origin")).toMatch(/main\n.*other\n.*v1\n.*v1\^\{\}$/s);
    expect(front.errors).toEqual([]);
  });

  test("a damaged pack is refused with a reason at once", async () => {
    await using s = await scene();
    const socket = connect(Number(front.url.split(":")[2]), "127.0.0.1");
    const command = `${"0".repeat(40)} ${"1".repeat(40)} refs/heads/x\0report-status`;
    socket.write(
      Buffer.concat([
        encodePkt(`git-receive-pack /${s.path}\0host=x\0`),
        encodePkt(command),
        Buffer.from("0000PACK\0\0\0\x02\0\0\0\x01nonsense, and more of it"),
      ]),
    );
    let answer = "";
    socket.on("data", (chunk) => {
      answer += chunk.toString("latin1");
    });
    await once(socket, "end");
    expect(answer).toMatch(/unpack (?!ok).*ng refs\/heads\/x /s);
  });

  test("`git archive --remote` gets archives, but none that a program of the repository would make", async () => {
    await using s = await scene();
    const tar = await s.work.git("archive", `--remote=${s.url}`, "--format=tar", "main");
    expect(tar).toContain("two\n");
    const other = await s.work.tryGit("archive", `--remote=${s.url}`, "--format=tar.xz", "main");
    expect(other.code).not.toBe(0);
    expect(front.errors.at(-1)).toMatchObject({ code: "invalid_argument" });
  });

  test.each([0, 2])("a client of version %i that asks for an unknown object is told so, and the error has git's words", async (version) => {
    await using s = await scene();
    await using clone = await TempRepo.create();
    const missing = "1".repeat(40);
    const { stderr } = await clone.tryGit("-c", `protocol.version=${version}`, "fetch", s.url, missing);
    expect(stderr).toContain(`not our ref ${missing}`);
    await expect.poll(() => front.errors.length).toBe(1);
    expect(front.errors[0]).toMatchObject({ code: "git_failed", fields: { exitCode: 128, stderr: expect.stringContaining(missing) } });
  });

  test("a client that leaves in the middle of a fetch leaves no process", async () => {
    await using s = await scene();
    const socket = connect(Number(front.url.split(":")[2]), "127.0.0.1");
    socket.write(encodePkt(`git-upload-pack /${s.path}\0host=x\0`));
    socket.write(Buffer.concat([encodePkt(`want ${s.tip} multi_ack_detailed\n`), Buffer.from("0000"), encodePkt(`have ${s.tip}\n`)]));
    const running = () => processesMentioning(dir.path).some((line) => line.includes("upload-pack"));
    await until("git runs", running);
    socket.destroy();
    await until("git has ended", () => !running());
  });
});
