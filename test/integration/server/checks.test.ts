import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { recordClusterId } from "../../../src/cluster/state/cluster-id-file.ts";
import { loadConfig } from "../../../src/config/index.ts";
import { describeHttpAccess } from "../../../src/server/describe-access.ts";
import { runChecks } from "../../../src/server/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { configInput } from "../../support/config/config-input.ts";

async function checksOf(flags: Readonly<Record<string, string | readonly string[]>>) {
  const results = [];
  for await (const result of runChecks(loadConfig(configInput({ flags })))) results.push(result);
  return results;
}

test("git, the store and the database are checked once each, and it is said who has access", async () => {
  await using dir = await tempDir();
  const url = pathToFileURL(dir.path).href;
  expect(await checksOf({ "object-storage": url, "data-dir": join(dir.path, "node") })).toEqual([
    { name: "git", ok: true, message: expect.stringMatching(/^version \d/) },
    { name: "object_storage", ok: true, message: `${url} creates only once, reads what was written and lists in order` },
    { name: "database", ok: true, message: "embedded" },
    { name: "membership", ok: true, message: "no other node to join" },
    { name: "grpc_access", ok: true, message: expect.stringContaining(": every user of this machine may read, write") },
    { name: "gossip_access", ok: true, message: expect.stringContaining(": every user of this machine may join") },
    {
      name: "http_access",
      ok: true,
      message: "git over HTTP on 127.0.0.1:8076: every user of this machine may read and write every repository",
    },
  ]);
});

test("a node that has served a cluster and finds an empty store is told the store's name and asked for its disk", async () => {
  await using dir = await tempDir();
  const [store, data] = [join(dir.path, "store"), join(dir.path, "node")];
  await mkdir(data);
  recordClusterId(data, "some-cluster");
  const [, check] = await checksOf({ "object-storage": pathToFileURL(store).href, "data-dir": data });
  const message = `${pathToFileURL(store).href}: the object store's directory holds no cluster; is its disk mounted?`;
  expect(check).toEqual({ name: "object_storage", ok: false, message });
});

test("the checks say who may use git over HTTP", async () => {
  await using dir = await tempDir();
  const config = (env: Record<string, string>) => loadConfig(configInput({ env: { GITALY_HTTP_ADDR: "0.0.0.0:80", ...env } }));
  expect(await describeHttpAccess(config({ GITALY_INSECURE: "true" }))).toBe(
    "git over HTTP on 0.0.0.0:80: anyone who reaches the port may read and write every repository",
  );
  const file = join(dir.path, "users");
  const env = { GITALY_HTTP_AUTH: "basic", GITALY_HTTP_PASSWORD_FILE: file, GITALY_HTTP_TOKEN_KEYS: "0123456789abcdef" };
  await writeFile(file, `ada:$2y$10$${"a".repeat(53)}\n`);
  expect(await describeHttpAccess(config(env))).toBe(
    `git over HTTP on 0.0.0.0:80: 1 user of ${file} may read and write every repository, whoever has a token only its repository; passwords are sent in plaintext, so keep http_addr on loopback and use https_addr, or use a proxy with TLS`,
  );
  await writeFile(file, "ada:plain\n");
  await expect(describeHttpAccess(config(env))).rejects.toThrow(`${file}: line 1 lets nobody in; make it with htpasswd -B`);
});

test("the check of a database that cannot be reached names the database without its user, and the reason", async () => {
  await using dir = await tempDir();
  const [, , database] = await checksOf({ "data-dir": dir.path, database: ["postgres://someone@127.0.0.1:1/none"] });
  expect(database).toEqual({
    name: "database",
    ok: false,
    message: "postgres://127.0.0.1:1/none: cannot connect to the database server: connect ECONNREFUSED 127.0.0.1:1",
  });
});
