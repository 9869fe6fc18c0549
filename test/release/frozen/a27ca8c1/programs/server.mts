// Starts nodes with partial configurations; protects a branch, revokes a token, runs a purge and copies the store. Argument: an empty directory.
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { copyStore, createServer, type ServerConfig } from "gitaly-gossip";
import { GitalyClient } from "gitaly-gossip/client";

const [dir = ""] = process.argv.slice(2);
const signal = AbortSignal.timeout(180_000);
const repository = { storageName: "main", relativePath: "a.git" };
const storeUrl = (name: string) => pathToFileURL(join(dir, name)).href;
mkdirSync(dir, { recursive: true });
// The password is "any".
writeFileSync(join(dir, "users"), "ann:$2b$04$SwabDOhkOvPSs5UmTXBA..4DNL.BXnxeAop.Gm9o1kjcxN28B0UnK\n");

const configFor = (store: string): ServerConfig => ({
  dataDir: join(dir, `${store}-node`),
  grpc: "127.0.0.1:0",
  http: { port: 0 },
  gossip: { host: "127.0.0.1", port: 0 },
  cluster: { storageName: "main" },
  objectStorage: { url: storeUrl(store) },
  storage: { readLeases: false, maxRecordFormat: 7, fullPassIntervalMs: 7 * 86_400_000 },
  httpAccess: {
    auth: { method: "basic", passwordFile: join(dir, "users") },
    tokenKeys: [Buffer.alloc(32, 7).toString("base64")],
    trustedProxies: ["10.0.0.0/8"],
  },
  logging: { level: "error" },
  drainLingerMs: 0,
});

async function withNode<T>(store: string, work: (client: GitalyClient, http: string) => Promise<T>): Promise<T> {
  const server = await createServer(configFor(store));
  try {
    await server.whenReady(signal);
    await using client = new GitalyClient({ addresses: server.info.grpc });
    return await work(client, server.info.http);
  } finally {
    await server.drain();
  }
}

/** Calls the JSON API, by the repository's name without `.git`. */
async function api(http: string, token: string, method: string, route: string, body?: object): Promise<number> {
  const headers = { Authorization: `Basic ${btoa(`ann:${token}`)}`, ...(body && { "Content-Type": "application/json" }) };
  const response = await fetch(`http://${http}/a/-/api/${route}`, { method, headers, body: body ? JSON.stringify(body) : null, signal });
  await response.arrayBuffer();
  return response.status;
}

await assert.rejects(createServer({ ...configFor("refused"), storage: { retentionMs: -1 } }), { code: "bad_config" });

const tokens = await withNode("first", async (client, http) => {
  await client.repository.createRepository({ repository });
  const createToken = async () => (await client.cluster.createRepositoryToken({ repository, write: true, lifetimeMs: 3_600_000 })).token;
  const [kept, revoked] = [await createToken(), await createToken()];
  const author = { name: "A", email: "a@example.com" };
  const commit = { branch: "main", message: "Add", author, changes: [{ action: "write", path: "f", content: "1" }] };
  assert.equal(await api(http, revoked, "POST", "commits", commit), 201);
  assert.equal((await client.cluster.revokeRepositoryToken({ token: revoked })).write, true);

  const protect = ["refs/heads/main", "refs/heads/release/*"];
  const { protectedBranches, unmatched } = await client.cluster.setProtection({ repository, protect: protect.map((p) => Buffer.from(p)) });
  assert.deepEqual([protectedBranches.map(String), unmatched.map(String)], [protect, protect.slice(1)]);

  const absent = "1".repeat(40);
  const { notFound, holders, problems } = await client.cluster.purgeObjects({ repository, objects: [absent] });
  assert.deepEqual([notFound, holders, problems], [[absent], [], []]);
  assert.deepEqual((await client.cluster.checkRepository({ repository, repair: true })).repairs, []);
  assert.match((await client.repository.calculateChecksum({ repository })).checksum, /^[0-9a-f]{40}$/);
  return { kept, revoked };
});

let progress = 0;
const counts = await copyStore(
  {
    from: storeUrl("first"),
    to: storeUrl("second"),
    onProgress: ({ copiedBytes }) => {
      progress = copiedBytes;
    },
    onDamaged: (key: string, problem: string) => assert.fail(`${key}: ${problem}`),
  },
  signal,
);
assert.ok(counts.copied > 0 && progress > 0);
assert.deepEqual([counts.foldersDone, counts.deleted, counts.damaged], [counts.folders, 0, 0]);

await withNode("second", async (client, http) => {
  assert.equal(await api(http, tokens.kept, "GET", "branches"), 200);
  assert.equal(await api(http, tokens.revoked, "GET", "branches"), 401);
  await assert.rejects(client.ref.deleteRefs({ repository, refs: [Buffer.from("refs/heads/main")] }), /protected branch/);
  const unprotect = [Buffer.from("refs/heads/main")];
  assert.deepEqual((await client.cluster.setProtection({ repository, unprotect })).protectedBranches.map(String), ["refs/heads/release/*"]);
});
process.stdout.write("ok\n");
