import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { until } from "../support/base/until.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { TempRepo } from "../support/git/temp-repo.ts";
import { writeHook } from "../support/hooks/hook-scenes.ts";
import { listenHttp } from "../support/http/stub-http.ts";
import { type GitalyProcess, gitaly, removeDataDirs, startGitaly, startServe, withoutDatabase } from "../support/server/gitaly-process.ts";

/** Starts the same node again and again. */
const kinds: Readonly<Record<string, (root: string, hooks: Readonly<Record<string, string>>) => GitalyProcess>> = {
  "in an object store": (root, hooks) => startGitaly(join(root, "data"), [], { ...withoutDatabase, ...hooks }),
  "on a plain disk": (root, hooks) => {
    mkdirSync(join(root, "storage"), { recursive: true });
    const file = join(root, "config.toml");
    const addresses = 'listen_addr = "127.0.0.1:0"\nhttp_addr = "127.0.0.1:0"\n';
    writeFileSync(file, `${addresses}[[storage]]\nname = "default"\npath = "${join(root, "storage")}"\n`);
    return startServe(join(root, "ready"), [file], hooks);
  },
};

test.each(Object.keys(kinds))("post-receive hears of a push whose node was killed right after the commit, %s", async (kind) => {
  const root = mkdtempSync(join(tmpdir(), "hooks-"));
  await using work = await TempRepo.create();
  const requests: unknown[] = [];
  // It fails, so that the delivery is logged and stays in the outbox.
  await using receiver = await listenHttp(({ url, headers }, response) => {
    requests.push([url, headers.authorization]);
    response.writeHead(500).end();
  });
  const env = {
    GITALY_HOOKS_CUSTOM_HOOKS_DIR: join(root, "hooks"),
    GITALY_HOOKS_POST_RECEIVE_URL: `${receiver.url.replace("//", "//ci:hunter2@")}/pushed/?token=hunter2`,
  };
  const start = () => (kinds[kind] as (typeof kinds)[string])(root, env);
  const [pid, told] = [join(root, "pid"), join(root, "told")];
  // The first time, it kills its node.
  const script = `[ ! -e ${pid} ] || { victim=$(cat ${pid}); rm ${pid}; kill -9 $victim; sleep 1000; }`;
  await writeHook(
    join(root, "hooks"),
    "post-receive.d/tell",
    `${script}; cat >${told}.new; echo "$GIT_PUSH_OPTION_0" >>${told}.new; mv ${told}.new ${told}`,
  );
  {
    await using node = start();
    const facts = await node.ready();
    await gitaly(["repo", "create", "app.git", "--addr", `http://${facts.grpc}`]);
    writeFileSync(pid, String(facts.pid));
    await work.commit("a.txt", "one\n");
    await work.tryGit("push", "-q", "-o", "note", `http://${facts.http}/app.git`, "main");
    expect(await node.stop()).toBe("SIGKILL");
  }
  await using next = start();
  const { http } = await next.ready();
  await until("the hook has heard", () => readFile(told).then(Boolean, () => false));
  const oid = await work.git("rev-parse", "main");
  expect(await readFile(told, "utf8")).toBe(`${"0".repeat(40)} ${oid} refs/heads/main\nnote\n`);
  expect(await work.git("ls-remote", `http://${http}/app.git`, "refs/heads/main")).toContain(oid);
  await until("the webhook's failure is logged", () => next.output.stderr.includes('"status":500'));
  await next.stop("SIGKILL");
  expect(requests[0]).toEqual(["/pushed/?token=hunter2", `Basic ${btoa("ci:hunter2")}`]);
  expect(next.output.stdout + next.output.stderr).not.toContain("hunter2");
  expect(spawnSync("grep", ["-rl", "hunter2", root]).status).toBe(1);
  await removeDataDirs(root);
});

test("a survivor notifies post-receive when gossip declares the killed node dead", async () => {
  await using cluster = new ScratchCluster(withoutDatabase);
  await using work = await TempRepo.create();
  const [hooks, pid, told] = ["hooks", "pid", "told"].map((name) => join(cluster.root, name)) as [string, string, string];
  const killOnce = `[ ! -e ${pid} ] || { victim=$(cat ${pid}); rm ${pid}; kill -9 $victim; exit; }`;
  await writeHook(hooks, "post-receive.d/tell", `${killOnce}; cat >${told}.new; mv ${told}.new ${told}`);
  const first = await cluster.start("a", [], { GITALY_HOOKS_CUSTOM_HOOKS_DIR: hooks });
  await cluster.start("b", [], { GITALY_HOOKS_CUSTOM_HOOKS_DIR: hooks });
  await cluster.settled();
  await cluster.json(first, "repo", "create", "app.git");
  const owner = (await cluster.owner("app.git", first)) ?? expect.unreachable();
  writeFileSync(pid, String(owner.facts.pid));
  await work.commit("a.txt", "one\n");
  await work.tryGit("push", "-q", cluster.url(owner, "app.git"), "main");
  expect(await owner.stop()).toBe("SIGKILL");
  await until("the hook was notified", () => readFile(told).then(Boolean, () => false), 60_000);
  expect(await readFile(told, "utf8")).toBe(`${"0".repeat(40)} ${await work.git("rev-parse", "main")} refs/heads/main\n`);
});
