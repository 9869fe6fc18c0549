import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { hash } from "bcrypt";
import { expect, test } from "vitest";
import { filesOfProcesses } from "../support/base/process-files.ts";
import { until } from "../support/base/until.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { listenToGossip } from "../support/gossip/listen-to-gossip.ts";
import { basic } from "../support/policy/http-users.ts";
import { gitaly } from "../support/server/gitaly-process.ts";
import { MemoryObjectStore } from "../support/storage/memory-object-store.ts";
import { startS3Front } from "../support/storage/s3-front.ts";

const secrets = {
  "auth.token": "token-of-all-nodes",
  "http.token_keys": "key-that-signs-tokens",
  "a user's password": "password-of-ada",
  "a wrong password": "password-that-is-wrong",
  "cluster.encryption_keys": Buffer.from("key-that-encrypts-all-of-gossip!").toString("base64"),
  "the bucket's": "secret-of-the-bucket",
  "the database's": "password-of-the-database",
  "database.sticking.secret": "secret-of-the-positions",
};

test.runIf(process.platform === "linux")("no secret of the configuration is where somebody else can see it", async () => {
  await using front = await startS3Front({ store: new MemoryObjectStore() });
  await using cluster = new ScratchCluster();
  const users = join(cluster.root, "users");
  const audit = join(cluster.root, "audit.log");
  writeFileSync(users, `ada:${await hash(secrets["a user's password"], 4)}\n`);
  const env = {
    GITALY_AUTH_TOKEN: secrets["auth.token"],
    GITALY_HTTP_AUTH: "basic",
    GITALY_HTTP_PASSWORD_FILE: users,
    GITALY_HTTP_TOKEN_KEYS: secrets["http.token_keys"],
    GITALY_CLUSTER_ENCRYPTION_KEYS: secrets["cluster.encryption_keys"],
    // Gossip stays readable, so that the test can search it.
    GITALY_CLUSTER_ENCRYPTION: "accepted",
    GITALY_OBJECT_STORAGE_URL: front.url.replace("test-secret", secrets["the bucket's"]),
    GITALY_DATABASE_URL: `postgres://gitaly:${secrets["the database's"]}@127.0.0.1:1/none`,
    GITALY_DATABASE_STICKING_STORE: "token",
    GITALY_DATABASE_STICKING_SECRET: secrets["database.sticking.secret"],
    GITALY_LOGGING_LEVEL: "debug",
    GITALY_AUDIT_FILE: audit,
    GITALY_AUDIT_LOG: "true",
  };
  const nodes = [await cluster.start("n1", [], env), await cluster.start("n2", [], env)];
  const [first] = nodes;
  const http = first?.facts.http ?? "";
  /** What somebody else could see, by where it was. */
  const seen = new Map<string, string>();
  const run = async (...args: string[]) => {
    const { stdout, stderr } = await gitaly(args, { env });
    seen.set(args.slice(0, 2).join(" "), stdout + stderr);
    return stdout.trim();
  };
  const addr = ["--addr", `http://${first?.facts.grpc}`];
  await run("repo", "create", "a.git", ...addr);
  await run("status", ...addr);
  await run("db", "status", ...addr);
  await run("config", "show");
  await run("check", "--data-dir", join(cluster.root, "checked"));
  const { stdout } = await gitaly(["token", "create", "a.git", "--write", ...addr], { env });
  const token = stdout.trim();

  const url = (user: string, password: string) => `http://${user}:${password}@${http}/a.git`;
  const work = join(cluster.root, "work");
  await git("init", "-q", "-b", "main", work);
  await git("-C", work, "commit", "-q", "--allow-empty", "-m", "first");
  await git("-C", work, "push", "-q", url("ci", token), "main");
  await git("ls-remote", url("ada", secrets["a user's password"]));
  for (const [user, password] of [
    ["ada", secrets["a wrong password"]],
    [secrets["auth.token"], "x"],
    [token, "x"],
  ] as const) {
    expect((await runGit(["ls-remote", url(user, password)])).code).not.toBe(0);
  }

  const authorization = basic("ada", secrets["a user's password"]);
  const tip = (await git("-C", work, "rev-parse", "main")).trim();
  const fetching = request(`http://${http}/a.git/git-upload-pack`, {
    method: "POST",
    headers: { authorization, "content-type": "application/x-git-upload-pack-request" },
  });
  fetching.on("error", () => {});
  // Git waits for the rest of the request.
  fetching.write(`0032want ${tip}\n`);
  await until("git upload-pack runs", () => filesOfProcesses("cmdline").includes(`upload-pack\0--stateless-rpc`));
  seen.set(
    "environment of git",
    filesOfProcesses("environ")
      .split("\n")
      .filter((text) => text.includes("GIT_CONFIG_COUNT="))
      .join("\n"),
  );
  seen.set("command lines", filesOfProcesses("cmdline"));
  fetching.destroy();

  seen.set(
    "gossip",
    await listenToGossip(
      first?.facts.gossip ?? "",
      nodes.map(({ facts }) => facts.node),
    ),
  );
  for (const [i, { facts, output, dataDir }] of nodes.entries()) {
    seen.set(`metrics ${i}`, await (await fetch(`http://${facts.http}/metrics`, { headers: { authorization } })).text());
    seen.set(`output ${i}`, output.stdout + output.stderr);
    seen.set(`ready file ${i}`, JSON.stringify(facts));
    for (const entry of readdirSync(dataDir, { withFileTypes: true, recursive: true })) {
      const path = join(entry.parentPath, entry.name);
      if (entry.isFile()) seen.set(path, readFileSync(path, "latin1"));
    }
  }
  seen.set("audit log", readFileSync(audit, "utf8"));

  // The search looks where there is something to find.
  expect(seen.get("environment of git")).toContain("GIT_OBJECT_DIRECTORY");
  expect(seen.get("gossip")).toContain(nodes[1]?.facts.node);
  expect(seen.get("audit log")).toContain('"code":"unauthenticated"');
  expect(seen.get("output 0")).toContain('"audit":{');
  expect(seen.get("config show")).toContain("***");
  const found = [...Object.entries(secrets), ["a token", token] as const].flatMap(([name, secret]) => {
    const forms = [secret, encodeURIComponent(secret), basic("ada", secret).slice(6), Buffer.from(secret).toString("hex")];
    return [...seen].filter(([, text]) => forms.some((form) => text.includes(form))).map(([where]) => `${name}: ${where}`);
  });
  expect(found).toEqual([]);
});
