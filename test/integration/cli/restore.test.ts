import { execFileSync } from "node:child_process";
import { afterAll, beforeAll, expect, test } from "vitest";
import { CodedError, systemClock } from "../../../src/base/index.ts";
import type { CliClient } from "../../../src/cli/client.ts";
import { openClient } from "../../../src/cli/open-client.ts";
import { type FakeCli, runFakeCli } from "../../support/cli/fake-cli.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { type PagesNode, startPagesNode } from "../../support/http/pages-node.ts";

let node: PagesNode;
let work: TempRepo;
/** `second` follows `first`, and `amended` replaces it. */
let [first, second, amended] = ["", "", ""];
let named = 0;

beforeAll(async () => {
  [node, work] = await Promise.all([startPagesNode(), TempRepo.create()]);
  first = await work.commit("file", "1");
  amended = await work.commit("file", "amended");
  await work.git("reset", "-q", "--hard", first);
  second = await work.commit("file", "2");
});

afterAll(async () => {
  for (const held of [work, node]) await held[Symbol.asyncDispose]();
});

type Calls = CliClient["cluster"];

function cli(args: readonly string[], fake: FakeCli = {}, replace: (real: Calls) => Partial<Calls> = () => ({})) {
  const connect: typeof openClient = (...options) => {
    const client = openClient(...options);
    const { cluster, repository, ref, commit, operation, ssh, smartHttp } = client;
    const others = { repository, ref, commit, operation, ssh, smartHttp };
    return { ...others, cluster: { ...cluster, ...replace(cluster) }, [Symbol.asyncDispose]: () => client[Symbol.asyncDispose]() };
  };
  const addr = args.includes("--addr") ? [] : ["--addr", `http://${node.addresses.grpc}`];
  return runFakeCli([...args, ...addr], { ...fake, deps: { clock: systemClock, connect } });
}

/** In generation 2 `main` is at `second`. It is force-pushed in 3, and 4 adds a branch and a tag. */
async function scene() {
  const path = `r${named++}.git`;
  await node.push(work, path);
  const push = (...refspecs: string[]) => work.git("push", "-q", `${node.url}/${path}`, ...refspecs);
  await push(`+${amended}:refs/heads/main`);
  await push(`${first}:refs/heads/later`, `${first}:refs/tags/v1`);
  const refs = async () => (await work.git("ls-remote", "--refs", `${node.url}/${path}`)).replace(/\trefs\/\w+\//g, " ").split("\n");
  const restore = (flags: string, ...more: [FakeCli?, ((real: Calls) => Partial<Calls>)?]) =>
    cli(["repo", "restore", path, ...flags.split(" ")], ...more);
  const history = async () => JSON.parse((await cli(["repo", "history", path, "--json"])).stdout);
  return { path, push, refs, restore, history, before: await refs() };
}

/** Lets a real shell split the command. */
function runCopied(command: string) {
  const words = execFileSync("sh", ["-c", `gitaly() { printf '%s\\0' "$@"; }; ${command}`], { encoding: "utf8" });
  return cli(words.split("\0").slice(0, -1));
}

test("the history and the changes page mark a force-push, and their command undoes nothing else", async () => {
  const { path, push, refs, history } = await scene();
  await push(`${second}:refs/heads/later`);
  const undo = `gitaly repo restore ${path} --generation 2 --ref refs/heads/main`;
  const { stdout } = await cli(["repo", "history", path]);
  expect(stdout.match(/^.*force.*$/gm)).toEqual([expect.stringMatching(/^3 .* main \w+\.\.\w+ \(force-pushed\)$/)]);
  expect(stdout.match(/^to undo.*$/gm)).toEqual([`to undo 3: ${undo} --addr http://${node.addresses.grpc}`]);
  const page = await (await fetch(`${node.url}/${path}/-/changes`)).text();
  expect([page.match(/force-pushed/g)?.length, page.includes(`<code>${undo}</code>`)]).toEqual([1, true]);
  expect(await runCopied((await history())[2].undo)).toMatchObject({ code: 0, stdout: expect.stringMatching(/rewind +refs\/heads\/main/) });
  expect(await refs()).toEqual([`${second} later`, `${second} main`, `${first} v1`]);
});

test("a page compares a limited number of refs and says so, and the next view goes on from there", async () => {
  const { path, push } = await scene();
  const commit = async (message: string) => (await work.git("commit-tree", "-m", message, `${first}^{tree}`)).trim();
  const tips: string[] = [];
  for (let i = 0; i < 11; i++) tips.push(await commit(`tip ${i}`));
  // 110 different pairs of commits.
  const pairs = tips.flatMap((from) => tips.filter((to) => to !== from).map((to) => [from, to]));
  const refspecs = (side: number) => pairs.map((pair, at) => `+${pair[side]}:refs/heads/b${at}`);
  await push(...refspecs(0));
  await push(...refspecs(1).slice(0, 50), ":later");
  await push(...refspecs(1).slice(50));
  const view = async () =>
    (await (await fetch(`${node.url}/${path}/-/changes`)).text()).match(/\d\d refs could not be compared|>Undo in part/g);
  expect(await view()).toEqual(["10 refs could not be compared", ">Undo in part"]);
  expect(await view()).toBeNull();
});

test("a deletion can be undone whatever the ref's name", async () => {
  const { path, push, refs, history } = await scene();
  const names = ["$(false)';x", "rtl\u202e", "café"].map((name) => `refs/heads/${name}`);
  await push(...names.map((name) => `${first}:${name}`));
  const before = await refs();
  await push(...names.map((name) => `:${name}`));
  const [{ undo }] = await history();
  expect(undo).not.toContain("\u202e");
  expect((await cli(["repo", "history", path])).stdout).toContain("and 2 more (2 deleted)");
  await runCopied(undo);
  expect(await refs()).toEqual(before);
});

test("a force-push stays marked after a prune of either commit, and after a removal", async () => {
  const { path, refs, history } = await scene();
  const forcePush = async () => (await history()).find(({ generation }: { generation: number }) => generation === 3);
  const marked = { refs: [{ forced: true }] };
  await cli(["repo", "gc", path, "--now"]);
  expect(await forcePush()).toMatchObject(marked);
  await runCopied((await forcePush()).undo);
  await cli(["repo", "gc", path, "--now"]);
  expect(await forcePush()).toMatchObject(marked);
  await cli(["repo", "rm", path, "--yes"]);
  expect(await forcePush()).toMatchObject(marked);
  await runCopied((await history())[0].undo);
  expect(await refs()).toEqual([`${first} later`, `${second} main`, `${first} v1`]);
});

test("a dry run and a declined restore change nothing; a script is not asked, and gets the list", async () => {
  const { path, refs, restore, before } = await scene();
  const list = /delete +refs\/heads\/later .*\ndelete +refs\/tags\/v1 .*\nrewind +refs\/heads\/main /;
  expect(await restore("--generation 2 --dry-run", { isTerminal: true })).toMatchObject({ code: 0, stdout: expect.stringMatching(list) });
  for (const flags of ["--generation 2", "--generation 2 --ref main"]) {
    expect(await restore(flags, { isTerminal: true, answer: "" })).toMatchObject({ code: 1, stdout: expect.stringContaining("[y/N]") });
  }
  expect(await restore("--generation 2 --ref main --ref typo")).toMatchObject({ code: 1, stderr: expect.stringContaining("typo") });
  expect(await refs()).toEqual(before);
  expect(await restore("--generation 2")).toMatchObject({ code: 0, stdout: expect.stringMatching(list) });
  expect(await refs()).toEqual([`${second} main`]);
  expect(JSON.parse((await restore("--generation 4 --json --yes", { isTerminal: true })).stdout)).toMatchObject({
    ...{ relative_path: path, restored: 4, generation: 6, dry_run: false, created: 2, truncated: false },
    refs: [{ name: "refs/heads/main", change: "rewind", old: second, new: amended }, { change: "create" }, { change: "create" }],
  });
});

test("a restore that only creates and fast-forwards does not ask", async () => {
  const { push, restore, refs, before } = await scene();
  await push(`+${first}:refs/heads/main`, ":later");
  expect(await restore("--generation 4", { isTerminal: true })).toMatchObject({ code: 0, stdout: expect.not.stringContaining("[y/N]") });
  expect(await refs()).toEqual(before);
});

test("a push after the preview is shown, and asked about, before it is deleted", async () => {
  const { push, restore } = await scene();
  let calls = 0;
  const { stdout, code } = await restore("--generation 2", { isTerminal: true, answer: "y" }, (real) => ({
    restoreGeneration: async (...args) => {
      if (++calls === 2) await push(`${first}:refs/heads/racing`);
      return await real.restoreGeneration(...args);
    },
  }));
  expect([code, stdout.split("[y/N]").map((part) => part.includes("racing"))]).toEqual([0, [false, true, false]]);
});

test("an older node restores all refs only when that was meant", async () => {
  const { restore, refs, before } = await scene();
  const older = () => ({ restoreGeneration: () => Promise.reject(new CodedError("not_built_yet", "unknown method", { grpcCode: 12 })) });
  for (const flags of ["--dry-run", "--ref main"])
    expect((await restore(`--generation 2 ${flags}`, {}, older)).stderr).toContain("upgrade");
  expect((await restore("--generation 2", { isTerminal: true }, older)).code).toBe(1);
  expect(await refs()).toEqual(before);
  expect((await restore("--generation 2", {}, older)).code).toBe(0);
  expect(await refs()).toEqual([`${second} main`]);
});
