import { randomBytes } from "node:crypto";
import { setMaxListeners } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { readAll } from "../../support/base/read-all.ts";
import { GitFixture } from "../../support/git/git-fixture.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { stalledFetch } from "../../support/repository/stalled-fetch.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

/** A command that reads a part of a repository gets 16 MiB of it. */
const maxProcessBytes = 64 * 2 ** 20;

async function sizeOf(output: AsyncIterable<Uint8Array>): Promise<number> {
  let bytes = 0;
  for await (const chunk of output) bytes += chunk.length;
  return bytes;
}

test("git that needs more memory than its limit fails with an error that names the limit, and a mapped pack does not count", async () => {
  await using git = await startGit({ maxProcessBytes });
  await using fixture = await GitFixture.create();
  await using source = await TempRepo.create();
  await source.git("config", "core.compression", "0");
  for (let index = 0; index < 24; index++) writeFileSync(join(source.dir, `file-${index}`), randomBytes(2 ** 20));
  await source.git("add", ".");
  const small = await source.commit("README", "24 files of 1 MiB\n");
  const large = await source.commit("zeros", Buffer.alloc(24 * 2 ** 20));
  await source.git("repack", "-adq", "--window=0");
  await fixture.takeFrom(source);
  const archive = (oid: string) =>
    sizeOf(git.output(fixture.view(), { command: "archive", flags: ["--format=tar"], revisions: [oid] }, neverAborted));

  expect(await archive(small)).toBeGreaterThan(24 * 2 ** 20);
  await expect(archive(large)).rejects.toMatchObject({
    code: "limit_exceeded",
    message: "git exceeded its memory limit (git.max_process_bytes, [cgroups])",
    retryAfterMs: undefined,
  });
});

test("stalled fetches take only their share of git's permits: the rest is refused at every entry point, and others are served", async () => {
  await using nodes = await ServerFixture.open();
  await using source = await TempRepo.create();
  const { server } = await nodes.start("a", {}, { toml: '[git]\nmax_processes = 16\nmax_process_wait = "100ms"' });
  await server.whenReady(neverAborted);
  await using client = new GitalyClient({ addresses: `grpc://${server.info.grpc}` });
  const urlOf = (path: string) => `http://${server.info.http}/${path}`;
  const repository = (relativePath: string) => ({ storageName: "default", relativePath });
  for (const path of ["busy.git", "other.git"]) await client.repository.createRepository({ repository: repository(path) });
  const tip = await source.commit("a", "a\n");
  await source.git("push", urlOf("busy.git"), "main");

  const stop = new AbortController();
  setMaxListeners(0, stop.signal);
  onTestFinished(() => stop.abort());
  let refused = 0;
  for (let index = 0; index < 20; index++) void stalledFetch(urlOf("busy.git"), tip, stop.signal).then(() => refused++);
  await expect.poll(() => refused).toBe(9);

  const archive = await fetch(`${urlOf("busy.git")}/-/archive/main.tar`);
  expect([archive.status, archive.headers.get("retry-after")]).toEqual([429, "1"]);
  await expect(readAll(client.repository.getArchive({ repository: repository("busy.git"), commitId: tip }))).rejects.toMatchObject({
    code: "limit_exceeded",
    message: expect.stringContaining("git.max_processes"),
  });
  await expect(source.git("clone", urlOf("busy.git"), "refused")).rejects.toThrow(/git\.max_processes/);

  await source.git("push", urlOf("other.git"), "main");
  await source.git("clone", urlOf("other.git"), "served");
  stop.abort();
  await expect.poll(async () => (await source.tryGit("clone", urlOf("busy.git"), "later")).code).toBe(0);
});
