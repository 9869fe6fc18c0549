import { execFile, execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { methodRoute, serviceDefinitions } from "../../src/proto/index.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { makeHistory } from "../support/git/history.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { buildGitalyClient, GitalyClientProgram, hasGo, hasRuby, rubyCommand } from "../support/grpc/gitaly-client-program.ts";
import { ask } from "../support/http/http-ask.ts";
import { peerSuite } from "../support/project/peer-suite.ts";
import { withoutDatabase } from "../support/server/gitaly-process.ts";

// What docs/clients gives to programs in Go and Ruby, against a cluster that loses a node.
const run = promisify(execFile);
const secret = "a secret";
const programs = [
  {
    language: "Go",
    env: { GITALY_FOLLOW: "1" },
    command: undefined,
    ownTests: ["go", "test", "."],
    ...peerSuite("redirect-clients", hasGo ? undefined : "Go is not installed"),
  },
  {
    language: "Ruby",
    env: {},
    command: rubyCommand,
    ownTests: ["ruby", "gitaly_redirects_test.rb"],
    ...peerSuite("redirect-clients", hasRuby ? undefined : "Debian's ruby-grpc is not installed"),
  },
];

test.each(programs)("$language is installed where the peers' tests must run", ({ missing, required }) => {
  if (required) expect(missing).toBeUndefined();
});

test("no method that writes counts as a read in Ruby", () => {
  const source = readFileSync(join(packageRoot, "docs", "clients", "ruby", "gitaly_redirects.rb"), "utf8");
  const [, pattern = ""] = /READS = %r\{(.*?)\\z\}x/s.exec(source) ?? [];
  const reads = new RegExp(`${pattern.replace(/\s/g, "")}$`);
  const methods = Object.entries(serviceDefinitions).flatMap(([service, methods]) =>
    Object.keys(methods).map((name) => `${service}/${name}`),
  );
  const known = methods.filter((method) => reads.test(method));
  expect(known).toContain("gitaly.RefService/ListRefs");
  expect(known.filter((method) => methodRoute(method).kind === "write")).toEqual([]);
});

describe.each(programs.filter(({ missing }) => missing === undefined))("a program in $language", ({ language, env, command, ownTests }) => {
  const cluster = new ScratchCluster({ ...withoutDatabase, GITALY_AUTH_TOKEN: secret });
  const source = join(cluster.root, "source");
  const repository = { storageName: "default", relativePath: "" };
  let asked: ClusterNode;
  let owner: ClusterNode;
  let program: GitalyClientProgram;
  let tip: string;

  const base64 = (text: string) => Buffer.from(text, "latin1").toString("base64");
  const packetLine = (text: string) => `${(text.length + 4).toString(16).padStart(4, "0")}${text}`;

  /** Pushes the whole history to a new ref, in messages of 16 KiB. */
  async function push(ref: string): Promise<string> {
    const input = `${tip}\n`;
    const pack = execFileSync("git", ["-C", source, "pack-objects", "--revs", "--stdout", "-q"], { input, maxBuffer: 2 ** 30 });
    const body = Buffer.concat([Buffer.from(`${packetLine(`${"0".repeat(40)} ${tip} ${ref}\0report-status`)}0000`, "latin1"), pack]);
    const parts = Array.from({ length: Math.ceil(body.length / 16384) }, (_, i) => body.subarray(i * 16384, (i + 1) * 16384));
    expect(parts.length).toBeGreaterThan(2);
    const requests = [{ repository, glId: "user-1" }, ...parts.map((part) => ({ data: part.toString("base64") }))];
    const { code, message, responses } = await program.call("SmartHTTPService.PostReceivePack", ...requests);
    expect({ code, message }).toEqual({ code: "OK", message: "" });
    return Buffer.concat((responses ?? []).map(({ data }) => Buffer.from(data as string, "base64"))).toString("latin1");
  }

  async function refs(): Promise<unknown> {
    const { code, responses } = await program.call("RefService.ListRefs", { repository, patterns: [base64("refs/")] });
    expect(code).toBe("OK");
    const all = (responses ?? []).flatMap(({ references }) => references as { name: string; target: string }[]);
    return Object.fromEntries(all.map(({ name, target }) => [Buffer.from(name, "base64").toString("latin1"), target]));
  }

  /** How many calls of a method the node has served. */
  async function served({ facts }: ClusterNode, method: string): Promise<number> {
    const authorization = `Basic ${btoa(`any:${secret}`)}`;
    const { body } = await ask(Number(facts.http.split(":").at(-1)), "/metrics", { headers: { authorization } });
    const lines = body.split("\n").filter((line) => line.startsWith("grpc_server_handled_total{"));
    return Number(
      lines
        .find((line) => line.includes(`"${method}"`) && line.includes('"OK"'))
        ?.split(" ")
        .at(-1) ?? 0,
    );
  }

  beforeAll(async () => {
    if (language === "Go") await buildGitalyClient();
    makeHistory(source, 300);
    tip = (await git("-C", source, "rev-parse", "main")).trim();
    await cluster.start("n1");
    owner = await cluster.start("n2");
    asked = await cluster.start("n3");
    await cluster.settled();
    for (let i = 0; repository.relativePath === "" || (await cluster.owner(repository.relativePath, asked)) !== owner; i++) {
      repository.relativePath = `group/app-${i}.git`;
    }
    program = new GitalyClientProgram(asked.facts.grpc, secret, env, command);
  });
  afterAll(async () => {
    await program?.[Symbol.asyncDispose]();
    await cluster[Symbol.asyncDispose]();
  });

  test("passes the tests beside it, which need no node", async () => {
    const cwd = join(packageRoot, "docs", "clients", language.toLowerCase());
    const [program, ...args] = ownTests;
    const { stdout } = await run(program as string, args, { cwd, env: { ...process.env, GOWORK: "off", GOTOOLCHAIN: "local" } });
    expect(stdout).toMatch(/^ok|, 0 failures, 0 errors, 0 skips/m);
  });

  test("creates, pushes and reads at the owner, although it asks another node", async () => {
    expect(await program.call("RepositoryService.CreateRepository", { repository })).toMatchObject({ code: "OK" });
    expect(await push("refs/heads/main")).toContain("ok refs/heads/main");
    expect(await refs()).toEqual({ "refs/heads/main": tip });
    const found = await program.call("CommitService.FindCommit", { repository, revision: base64("main") });
    expect(found).toMatchObject({ code: "OK", responses: [{ commit: { id: tip } }] });
    for (const method of ["CreateRepository", "PostReceivePack", "ListRefs", "FindCommit"]) {
      expect({ method, owner: await served(owner, method), asked: await served(asked, method) }).toEqual({ method, owner: 1, asked: 0 });
    }
  });

  test("sends a stream of requests that has one response, and gets the node's own errors", async () => {
    const bundle = join(cluster.root, "bundle");
    await git("-C", source, "bundle", "create", "--quiet", bundle, "main");
    const copy = { ...repository, relativePath: "group/copy.git" };
    const data = readFileSync(bundle).toString("base64");
    expect(await program.call("RepositoryService.CreateRepositoryFromBundle", { repository: copy }, { data })).toMatchObject({
      code: "OK",
    });
    const found = await program.call("CommitService.FindCommit", { repository: copy, revision: base64("main") });
    expect(found).toMatchObject({ responses: [{ commit: { id: tip } }] });
    const absent = { ...repository, relativePath: "group/absent.git" };
    const question = { repository: absent, revision: base64("main") };
    expect(await program.call("CommitService.FindCommit", question)).toMatchObject({ code: "NotFound" });
    expect(await program.call("SmartHTTPService.PostReceivePack", { repository: absent, glId: "user-1" })).toMatchObject({
      code: "NotFound",
    });
  });

  if (language === "Go") {
    test("pushes and clones at the owner with Gitaly's own client, whose clones have a sidechannel", async () => {
      const url = `git@host:${repository.relativePath}`;
      await runGit(["-C", source, "push", "--quiet", url, "main:refs/heads/ssh"], { env: program.overSsh });
      const clone = join(cluster.root, "clone");
      expect(await runGit(["clone", "--quiet", "--bare", url, clone], { env: program.overSsh })).toMatchObject({ code: 0 });
      expect((await git("-C", clone, "rev-parse", "ssh")).trim()).toBe(tip);
      expect(await served(owner, "SSHReceivePack")).toBe(1);
      expect(await served(owner, "SSHUploadPackWithSidechannel")).toBe(1);
      await runGit(["-C", source, "push", "--quiet", url, ":refs/heads/ssh"], { env: program.overSsh });
    });
  }

  test("pushes and reads as before while nobody has noticed that the owner was killed", async () => {
    await owner.stop("SIGKILL");
    expect(await push("refs/heads/after")).toContain("ok refs/heads/after");
    expect(await refs()).toEqual({ "refs/heads/main": tip, "refs/heads/after": tip });
    const found = await program.call("CommitService.FindCommit", { repository, revision: base64("after") });
    expect(found).toMatchObject({ responses: [{ commit: { id: tip } }] });
  });
});
