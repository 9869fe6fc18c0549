import { mkdirSync, readdirSync, utimesSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { CodedError, neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { type ObjectStore, openObjectStore } from "../../../src/objectstore/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { applyUpdates, emptyRefTable } from "../../../src/refs/index.ts";
import { attachmentKey, type CreateOptions } from "../../../src/storage/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { until } from "../../support/base/until.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { listenHttp } from "../../support/http/stub-http.ts";
import { startStandaloneNode } from "../../support/repository/standalone-node.ts";
import { startServe, withoutDatabase } from "../../support/server/gitaly-process.ts";
import { collect, keysOf } from "../../support/storage/damage/scene.ts";
import { localPack, provenStorage, refUpdate } from "../../support/storage/scratch-storage.ts";

const repository = { storageName: "default", relativePath: "group/app.git" };
const importing = "gitaly.RepositoryService/CreateRepositoryFromBundle";

test.each(["cluster", "standalone"])(
  "a %s node that is killed during an import leaves no repository, and the retry succeeds",
  async (kind) => {
    await using dir = await tempDir();
    await using work = await TempRepo.create();
    const tip = await work.commit("a", "1");
    await work.git("bundle", "create", "-q", "all.bundle", "--all");
    const messages = [{ repository, data: await readFile(join(work.dir, "all.bundle")) }];
    const asked = deferred();
    const moments: string[] = [];
    await using hook = await listenHttp((request, response) => {
      // The first import waits here, with all its objects received.
      if (moments.push(String(request.url)) === 1) return asked.resolve();
      response.end(JSON.stringify({ version: 1, result: "allow" }));
    });
    const [storage, config] = [join(dir.path, "storage"), join(dir.path, "config.toml")];
    mkdirSync(storage);
    writeFileSync(config, kind === "standalone" ? `[[storage]]\nname = "default"\npath = ${JSON.stringify(storage)}\n` : "");
    const env = { GITALY_HOOKS_PRE_RECEIVE_URL: `${hook.url}/pre`, GITALY_HOOKS_POST_RECEIVE_URL: `${hook.url}/post` };
    const listeners = ["--listen-addr", "--http-addr", ...(kind === "cluster" ? ["--gossip-addr"] : [])].flatMap((flag) => [
      flag,
      "127.0.0.1:0",
    ]);
    const start = () =>
      startServe(dir.path, [config, "--data-dir", join(dir.path, "node"), ...listeners], {
        ...env,
        ...(kind === "cluster" && withoutDatabase),
      });
    const exists = async (node: GitalyCaller) => (await node.call("gitaly.RepositoryService/RepositoryExists", { repository })).exists;

    await using victim = start();
    const first = new GitalyCaller(await victim.ready());
    const failing = first.failure(importing, messages);
    await Promise.race([asked.promise, failing.then((failure) => expect.unreachable(failure.message))]);
    expect(await exists(first)).toBe(false);
    await victim.stop("SIGKILL");
    await failing;

    await using restarted = start();
    const second = new GitalyCaller(await restarted.ready());
    expect(await exists(second)).toBe(false);
    await second.call(importing, messages);
    expect(await work.git("ls-remote", second.urlOf(repository), "refs/*")).toBe(`${tip}\trefs/heads/main`);
    expect(moments).toEqual(["/pre", "/pre", "/post"]);
    if (kind === "cluster") return;

    await restarted.stop("SIGKILL");
    const drafts = join(storage, "+gitaly/tmp");
    const [draft = "", ...others] = readdirSync(drafts);
    expect([draft, others]).toEqual([expect.stringMatching(/^create-/), []]);
    utimesSync(join(drafts, draft), 0, 0);
    await using _sweeper = await startStandaloneNode(dir.path);
    await until("the abandoned draft is deleted", () => readdirSync(drafts).length === 0);
  },
);

test("what an import uploaded before it lost the store is collected, and the retry's content stays", async () => {
  await using dir = await tempDir();
  const deps = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics };
  await using store = await openObjectStore(pathToFileURL(join(dir.path, "objects")).href, deps);
  const createIfAbsent = () => Promise.reject(new CodedError("store_refuses_writes", "the store is cut off"));
  const cut: ObjectStore = new Proxy(store, {
    get: (target, key) => (key === "createIfAbsent" ? createIfAbsent : Reflect.get(target, key)?.bind?.(target)),
  });
  const options: CreateOptions = {
    ...{ objectFormat: "sha1", head: "refs/heads/main" },
    content: {
      refs: applyUpdates(emptyRefTable("sha1"), [refUpdate("main 0 1")], "sha1"),
      packs: [await localPack(dir.path, "history")],
      attach: (life, signal) => store.put(attachmentKey(life, "custom-hooks"), Buffer.from("hooks"), signal),
    },
  };
  const contentKeys = async () => (await keysOf(store)).filter((key) => /\.pack$|custom-hooks$/.test(key));
  await using failing = provenStorage(cut);
  await expect(failing.create("app.git", options, neverAborted)).rejects.toMatchObject({ code: "store_refuses_writes" });
  await using storage = provenStorage(store);
  expect(await storage.newest("app.git", neverAborted)).toBeUndefined();
  expect(await contentKeys()).toHaveLength(2);

  const { repoId } = await storage.create("app.git", options, neverAborted);
  await collect(store, 0);
  expect(await contentKeys()).toEqual([expect.stringContaining(repoId), expect.stringContaining(repoId)]);
});
