// Has the real build of a release write the data that test/e2e/release-data.test.ts opens.
// Usage: npx tsx test/support/releases/write-fixture.main.ts COMMIT
// Needs git-lfs, and a pg_dump that is at least as new as the embedded PostgreSQL.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { pathToFileURL } from "node:url";
import { hashSync } from "bcrypt";
import { until } from "../base/until.ts";
import { git } from "../git/stock-git.ts";
import { GitalyCaller } from "../grpc/gitaly-scene.ts";
import { listenHttp } from "../http/stub-http.ts";
import { type GitalyProcess, removeDataDirs } from "../server/gitaly-process.ts";
import { storeLeases } from "./bucket.ts";
import { type Build, releaseBuild, releases } from "./builds.ts";
import {
  advertisedRefs,
  fixtureDir,
  fixtureUser,
  type LibraryFormats,
  libraryInputs,
  type Manifest,
  type RecordedRepository,
  repositoryUrl,
} from "./fixture.ts";
import { type Stage, storeAdditions, storeBasics, storeExtras } from "./scenario.ts";
import { shiftedClock } from "./shifted-clock.ts";

const commit = process.argv[2] ?? "";
if (!releases.some((release) => release.commit === commit)) throw new Error("name a commit from `releases` in builds.ts");
const hasExtras = commit !== releases[0].commit;
const hasAdditions = hasExtras && commit !== releases[1].commit;
const out = fixtureDir(commit);
if (existsSync(out)) throw new Error(`${out} exists, and a release's fixture is written once`);
const build = await releaseBuild(commit);
const root = mkdtempSync(join(tmpdir(), "release-"));
const nodes: GitalyProcess[] = [];
// The release runs two years in the past, so a test that would fail once the fixture has aged fails at once.
const ageMs = 2 * 365 * 24 * 3_600_000;
const clock = shiftedClock(Date.now() - ageMs);

let pendingHook: object | undefined;
await using webhook = await listenHttp((request, response) => {
  void json(request).then((parsed) => {
    const body = parsed as { refs: { name: string }[] };
    const refused = body.refs.some(({ name }) => name === "refs/heads/undelivered");
    if (refused) pendingHook = body;
    response.writeHead(refused ? 503 : 200).end();
  });
});

try {
  const keys = { GITALY_HTTP_TOKEN_KEYS: Buffer.from("a key for fixtures, not a secret").toString("base64") };
  writeFileSync(join(root, "passwords"), `${fixtureUser}:${hashSync("any", 4)}\n`);
  const access = { GITALY_HTTP_AUTH: "basic", GITALY_HTTP_PASSWORD_FILE: join(root, "passwords") };
  const env = hasExtras ? { ...keys, ...access, GITALY_HOOKS_POST_RECEIVE_URL: webhook.url } : {};
  const start = (name: string, ...args: string[]) => {
    nodes.push(build.serve(join(root, name), ["--node-name", name, ...args], { ...clock, ...env }));
    return (nodes.at(-1) as GitalyProcess).ready();
  };
  const founder = await start("node-a");
  const joiner = await start("node-b", "--join-addr", `http://${founder.grpc}`);
  await until("both nodes have saved their peers", () => nodes.every(({ dataDir }) => existsSync(join(dataDir, "peers.json"))));
  const stage: Stage = {
    dir: join(root, "work"),
    url: (path) => repositoryUrl(founder.http, path),
    command: (...args) => build.json([...args, "--addr", `http://${founder.grpc}`], clock),
  };

  const removed = await storeBasics(stage);
  const backup = hasAdditions ? await writeBackup(stage) : undefined;
  const extras = hasExtras ? await storeExtras(stage) : undefined;
  const additions = backup && {
    ...(await storeAdditions(stage, new GitalyCaller(founder))),
    backup,
    leases: await storeLeases(build, root, ageMs),
  };
  if (extras) {
    await git("-C", join(stage.dir, "sha1"), "push", "--quiet", stage.url("recreated.git"), "main:refs/heads/undelivered");
    await until("the webhook has refused a delivery", () => pendingHook !== undefined);
    await until("a compaction has stored a commit graph", () => filesBelow(join(root, "node-a")).some(isStoredGraph), 120_000);
  }
  // A compaction does not update the catalog. The next reconciliation does.
  await build.json(["catalog", "rebuild", "--data-dir", join(root, "node-a")], clock);
  const list = await stage.command<{ relative_path: string }[]>("repo", "list");
  const repositories: RecordedRepository[] = [];
  for (const { relative_path } of list) repositories.push(await record(stage, relative_path));
  const catalog = dumpCatalog(join(root, "node-a"));
  for (const node of [...nodes].reverse()) await node.stop();

  const manifest: Manifest = {
    writtenAtMs: Date.now() - ageMs,
    root,
    gossip: { [founder.node]: founder.gossip, [joiner.node]: joiner.gossip },
    postgres: readFileSync(join(root, "node-a", "postgres", "PG_VERSION"), "utf8").trim(),
    list,
    repositories,
    removed,
    library: await writeLibraryFormats(build, join(root, "snapshot.json")),
    ...(extras && pendingHook && { extras: { ...extras, env: keys, pendingHook } }),
    ...(additions && { additions }),
  };
  mkdirSync(out, { recursive: true });
  writeFileSync(join(out, "manifest.json"), `${JSON.stringify(manifest, null, 2)}\n`);
  writeFileSync(join(out, "catalog.sql"), catalog);
  const kept = ["node-a", "node-b"].flatMap((name) =>
    filesBelow(join(root, name))
      .filter(isDurable)
      .map((file) => join(name, file)),
  );
  const tarFlags = ["--owner=0", "--group=0", "--numeric-owner", "-czf", join(out, "data-dirs.tar.gz")];
  execFileSync("tar", [
    ...tarFlags,
    "-C",
    root,
    ...kept,
    ...(extras ? ["passwords"] : []),
    ...(additions ? ["backup", "bucket.json"] : []),
  ]);
} finally {
  await Promise.all(nodes.map((node) => node.stop("SIGKILL")));
  await removeDataDirs(root);
}

async function record({ command, url }: Stage, path: string): Promise<RecordedRepository> {
  const { owners } = await command<{ owners: { name: string }[] }>("route", path);
  return {
    path,
    info: await command("repo", "info", path),
    refs: await advertisedRefs(url(path)),
    owners: owners.map(({ name }) => name),
    ...(hasExtras && { history: await command<object>("repo", "history", path, "--limit", "3") }),
  };
}

/** Copies the store to the directory `backup`, and returns the refs of its repositories. */
async function writeBackup({ command, url }: Stage): Promise<Record<string, string>> {
  await build.json(["store", "copy", join(root, "node-a", "objects"), join(root, "backup")], clock);
  const refs: Record<string, string> = {};
  for (const { relative_path: path } of await command<{ relative_path: string }[]>("repo", "list")) {
    refs[path] = await advertisedRefs(url(path));
  }
  return refs;
}

function filesBelow(dir: string): string[] {
  // The cache changes while it is read, and PostgreSQL's files are replaced by the dump.
  const skipped = ["(", "-path", "./cache", "-o", "-path", "./postgres", ")", "-prune"];
  const found = execFileSync("find", [".", ...skipped, "-o", "-type", "f", "-printf", "%P\\n"], { cwd: dir, encoding: "utf8" });
  return found.trim().split("\n").sort();
}

function isStoredGraph(file: string): boolean {
  return file.endsWith(".graph");
}

function isDurable(file: string): boolean {
  return !/^(ready\.|postgres\.(log|port)$|attached\/)/.test(file);
}

function dumpCatalog(dataDir: string): string {
  const read = (name: string) => readFileSync(join(dataDir, name), "utf8").trim();
  const flags = ["--inserts", "--no-owner", "--no-privileges", "-h", "127.0.0.1", "-p", read("postgres.port"), "-U", "gitaly", "gitaly"];
  const dump = execFileSync("pg_dump", flags, { env: { ...process.env, PGPASSWORD: read("postgres.password") }, encoding: "utf8" });
  // Without psql's own commands, any client can load the dump.
  return dump.replace(/^(\\|--).*\n/gm, "").replace(/\n{2,}/g, "\n");
}

async function writeLibraryFormats({ root: tree }: Build, file: string): Promise<LibraryFormats> {
  const load = (path: string) => import(pathToFileURL(join(tree, "dist", "src", path)).href);
  const [{ systemClock, systemRandom }, { PositionTokens }, { SnapshotFile }] = await Promise.all(
    ["base/index.js", "db/sticking/position-tokens.js", "db/discovery/snapshot-file.js"].map(load),
  );
  const { nowMs, secret, positions, identity, servers } = libraryInputs;
  const deps = { clock: { ...systemClock, now: () => nowMs }, random: systemRandom };
  await new SnapshotFile({ file, identity, maxAgeMs: 1000 }, deps).save(servers);
  return { positionToken: new PositionTokens({ secret }, deps).sign(positions), snapshot: readFileSync(file, "utf8") };
}
