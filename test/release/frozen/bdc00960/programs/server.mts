// Starts a node with a complete configuration, and requests each of its pages and LFS routes. Argument: an empty directory.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { createServer, type GitalyServer } from "gitaly-gossip";
import { GitalyClient } from "gitaly-gossip/client";

const [dir = ""] = process.argv.slice(2);
const server: GitalyServer = await createServer({
  nodeName: undefined,
  dataDir: join(dir, "data"),
  grpc: { host: "127.0.0.1", port: 0, explicit: true },
  grpcOverTls: undefined,
  socketPath: undefined,
  http: { host: "127.0.0.1", port: 0, explicit: true },
  https: undefined,
  gossip: { host: "127.0.0.1", port: 0, explicit: true },
  prometheus: undefined,
  advertiseHost: undefined,
  advertiseHttp: undefined,
  storages: [],
  joinAddrs: [],
  readyFile: undefined,
  processes: 1,
  insecure: false,
  auth: { token: undefined, transitioning: false },
  tls: {
    certificatePath: undefined,
    keyPath: undefined,
    key: undefined,
    clientCaPath: undefined,
    caPath: undefined,
    minVersion: "TLSv1.2",
  },
  cluster: {
    replicas: undefined,
    weight: 1,
    adaptWeight: true,
    zone: "",
    hashSeed: undefined,
    label: "",
    encryptionKeys: [],
    encryption: "required",
    requireId: false,
    gossipPreset: "lan",
    suspicionMultiplier: undefined,
    suspicionMaxMultiplier: undefined,
    probeIntervalMs: undefined,
    probeTimeoutMs: undefined,
    warmUp: { timeoutMs: 300000, maxBytes: undefined, bytesPerSecond: 104857600, maxParallel: 4 },
    heat: { hotReads: 8, maxReplicas: 8 },
  },
  objectStorage: { url: undefined, onOutage: "fail", publicUrl: undefined },
  storage: {
    retentionMs: 604800000,
    epochIntervalMs: 86400000,
    pendingTimeoutMs: 3600000,
    gcIntervalMs: 86400000,
    compactions: undefined,
  },
  database: {
    url: undefined,
    replicas: [],
    discovery: undefined,
    balancer: {
      poolSize: 10,
      connectTimeoutMs: 2000,
      statementTimeoutMs: 30000,
      idleTimeoutMs: 10000,
      maxLifetimeMs: 1800000,
      applicationName: "gitaly",
      readOnlyReplicas: true,
      maxOutstandingPerReplica: 40,
      maxQueuedPerServer: 1000,
      prepareAfter: 0,
      maxPrepared: 256,
      disconnectTimeoutMs: 120000,
      primaryAttempts: 5,
      primaryBackoffMs: 2000,
      primaryDeadlineMs: 15000,
      replicaChoice: "least_outstanding",
      replicaCheckIntervalMs: 2000,
      probeTimeoutMs: 250,
      maxReplicationLagTimeMs: 60000,
      maxReplicationDifferenceBytes: 8388608,
      checksDown: 2,
      checksUp: 2,
      slowStartMs: 30000,
      outlierFactor: 5,
      outlierMinMs: 100,
      outlierEjectionMs: 30000,
      overload: {
        fallbackShare: 0.2,
        fallbackMinPerSecond: 5,
        fallbackMaxPerSecond: Number.POSITIVE_INFINITY,
        fallbackBurst: 20,
        fallbackSlotShare: 0.25,
        fallbackWaitMs: 250,
        writeSlotShare: 0.2,
        maxQueuedReads: 200,
        adaptive: true,
        retryShare: 0.1,
        minRetries: 100,
      },
      sticking: {
        expirationMs: 30000,
        storeTimeoutMs: 50,
        onStoreFailure: "primary",
        replicaPositionTimeoutMs: 100,
        primaryPositionTimeoutMs: 1000,
      },
      switches: {
        replicaReads: true,
        useNewLoadBalancerQuery: true,
        ignoreReplicationLagTime: false,
        doubleReplicationLagTime: false,
        atomicSticking: true,
      },
    },
    sticking: { store: "memory", redisUrl: undefined, secrets: undefined },
    fleetWide: false,
    roleEndpoints: { maxCheckAgeMs: 10000, maxDiscoveryAgeMs: Number.POSITIVE_INFINITY },
  },
  catalog: { reconcileIntervalMs: 3600000 },
  cache: { dir: undefined, maxBytes: 10737418240, minFreeBytes: 536870912, maxAnswerBytes: 2147483648 },
  lfs: { signedUrls: true, maxFileBytes: undefined },
  httpAccess: { auth: undefined, tokenKeys: [], names: [] },
  git: {
    binPath: "git",
    maxPackBytes: 34359738368,
    maxNewObjectBytes: undefined,
    fsck: { pushedObjects: {}, storedObjects: {} },
    signingKey: undefined,
    rotatedSigningKeys: [],
    committerName: undefined,
    committerEmail: undefined,
  },
  limits: { concurrency: [], rates: [], packObjects: { limit: 200, maxQueueLength: 0, maxQueueWaitMs: 0 } },
  audit: { file: undefined, log: false },
  hooks: {
    customHooksDir: undefined,
    timeoutMs: 60000,
    urls: { "pre-receive": undefined, update: undefined, "post-receive": undefined },
    webhookSecret: undefined,
  },
  gitlab: undefined,
  routing: { unawareClients: "serve", http: "redirect" },
  logging: { level: "error", dir: undefined },
  tracing: undefined,
  drainLingerMs: 3000,
  gracefulRestartTimeoutMs: 60000,
});

async function request(method: string, route: string, body?: object | string): Promise<Response> {
  const type = route.includes("/info/lfs/") ? "application/vnd.git-lfs+json" : "application/json";
  const sent = typeof body === "object" ? { body: JSON.stringify(body), headers: { "Content-Type": type } } : { body: body ?? null };
  const response = await fetch(new URL(route, `http://${server.info.http}`), { method, ...sent });
  if (!response.ok) assert.fail(`${method} ${route}: ${response.status} ${await response.text()}`);
  return response;
}

try {
  const signal = AbortSignal.timeout(90_000);
  await server.whenReady(signal);
  // A node is ready before its embedded database is, and the first page needs that.
  while ((await fetch(`http://${server.info.http}/`, { method: "HEAD", signal })).status === 503) await delay(100);
  server.reopenLogs();
  assert.equal(server.info.processes.length + server.info.storages.length, 0);
  await using client = new GitalyClient({ addresses: server.info.grpc, zone: "a" });
  await client.repository.createRepository({ repository: { storageName: "default", relativePath: "a.git" } });
  const author = { name: "A", email: "a@example.com" };
  await request("POST", "/a.git/-/api/commits", {
    branch: "main",
    message: "Add",
    author,
    changes: [{ action: "write", path: "f", content: "1" }],
  });

  const ofRepository = [
    "tree/main",
    "blob/main/f",
    "blame/main/f",
    "raw/main/f",
    "archive/main.zip",
    "commits/main",
    "commit/main",
    "compare/main...main",
    "branches",
    "tags",
    "changes",
    "owners",
    "api/branches",
    "api/openapi.json",
  ];
  const ofNode = ["/", "/-/new", "/-/cluster", "/-/route?path=a.git", "/a.git"];
  for (const page of [...ofNode, ...ofRepository.map((page) => `/a.git/-/${page}`)]) await (await request("GET", page)).arrayBuffer();
  await (await request("GET", "/-/events")).body?.cancel();

  const lfs = "/a.git/info/lfs";
  const object = { oid: createHash("sha256").update("large").digest("hex"), size: 5 };
  const batch = await request("POST", `${lfs}/objects/batch`, { operation: "upload", objects: [object] });
  const { objects } = (await batch.json()) as { objects: [{ actions: { upload: { href: string } } }] };
  await request("PUT", objects[0].actions.upload.href, "large");
  await request("POST", `${lfs}/objects/verify`, object);
  assert.equal(await (await request("GET", `${lfs}/objects/${object.oid}`)).text(), "large");
  const { lock } = (await (await request("POST", `${lfs}/locks`, { path: "f" })).json()) as { lock: { id: string } };
  await request("GET", `${lfs}/locks`);
  await request("POST", `${lfs}/locks/verify`, {});
  await request("POST", `${lfs}/locks/${lock.id}/unlock`, {});
} finally {
  await server.drain();
}
process.stdout.write("ok\n");
