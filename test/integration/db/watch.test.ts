import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../src/base/index.ts";
import { processInfo } from "../../../src/catalog/embedded/process-info.ts";
import { hookRunner } from "../../../src/cli/db/run-hook.ts";
import { loadConfig } from "../../../src/config/index.ts";
import { watchDatabase } from "../../../src/server/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { until } from "../../support/base/until.ts";
import { type PostgresServer, startPostgresCluster } from "../../support/db/postgres-cluster.ts";

test("the watch reports a promoted replica, and no primary while there is none", async () => {
  await using cluster = await startPostgresCluster({ replicas: 1 });
  const replica = cluster.replicas[0] as PostgresServer;
  const config = loadConfig({ flags: { database: [cluster.primary.url, replica.url] }, env: {}, readFile: () => "", cwd: "/" });
  await using watched = await watchDatabase(config);
  await until("the first primary is reported", () => watched.primary()?.port === cluster.primary.port);
  expect(watched.primary()).toEqual({ name: `127.0.0.1:${cluster.primary.port}`, host: "127.0.0.1", port: cluster.primary.port });
  await cluster.primary.stop();
  await until("no primary is reported", () => watched.primary() === undefined);
  await replica.promote();
  await until("the new primary is reported", () => watched.primary()?.port === replica.port);
});

test("the shell does not evaluate the environment's values, and the command's exit code is returned", async () => {
  await using dir = await tempDir();
  const run = hookRunner(systemClock);
  const file = join(dir.path, "said");
  const value = `$(touch ${dir.path}/broken); "'\`id\``;
  expect(await run(`printf %s "$DBLB_PRIMARY" > "${file}"`, { DBLB_PRIMARY: value, PATH: process.env["PATH"] }, neverAborted)).toBe(0);
  expect(await readFile(file, "utf8")).toBe(value);
  await expect(readFile(join(dir.path, "broken"))).rejects.toMatchObject({ code: "ENOENT" });
  expect(await run("exit 3", {}, neverAborted)).toBe(3);
});

test("stopping a command also ends the processes that it started", async () => {
  const stop = new AbortController();
  const running = hookRunner(systemClock)("/bin/sleep 600 & /bin/sleep 600", {}, stop.signal);
  stop.abort(new Error("stop"));
  expect(await running).toBe("ended by SIGTERM");
});

test("stopping a command also ends processes that ignore SIGTERM", async () => {
  await using dir = await tempDir();
  const stop = new AbortController();
  const file = join(dir.path, "pid");
  const deaf = `(trap '' TERM; exec /bin/sh -c 'echo $$ > "${file}"; exec /bin/sleep 600') & wait`;
  const running = hookRunner(systemClock)(deaf, {}, stop.signal);
  const written = () => readFile(file, "utf8").catch(() => "");
  await until("the process has started", async () => (await written()).endsWith("\n"));
  const pid = Number(await written());
  expect(await processInfo(pid)).toBeDefined();
  stop.abort(new Error("stop"));
  expect(await running).toBe("ended by SIGTERM");
  await until("the process has ended", async () => (await processInfo(pid)) === undefined);
});
