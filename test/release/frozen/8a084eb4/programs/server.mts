// Starts a node with a complete configuration, and uses it through the client and over HTTP. Argument: an empty directory.
import assert from "node:assert/strict";
import { join } from "node:path";
import { createServer, type GitalyServer, runChecks } from "gitaly-gossip";
import { GitalyClient } from "gitaly-gossip/client";

const [dir = ""] = process.argv.slice(2);
const config: Parameters<typeof runChecks>[0] = {
  nodeName: undefined,
  dataDir: join(dir, "data"),
  grpc: { host: "127.0.0.1", port: 0, explicit: true },
  http: { host: "127.0.0.1", port: 0, explicit: true },
  gossip: { host: "127.0.0.1", port: 0, explicit: true },
  prometheus: undefined,
  advertiseHost: undefined,
  advertiseHttp: undefined,
  joinAddrs: [],
  readyFile: undefined,
  insecure: false,
  cluster: {
    replicas: undefined,
    weight: 1,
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
  },
  objectStorage: { url: undefined },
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
  cache: { dir: undefined, maxBytes: 10737418240, minFreeBytes: 536870912 },
  git: { binPath: "git" },
  routing: { unawareClients: "serve", http: "redirect" },
  logging: { level: "error", dir: undefined },
  drainLingerMs: 3000,
  gracefulRestartTimeoutMs: 60000,
};

const server: GitalyServer = await createServer(config);
try {
  await server.whenReady(AbortSignal.timeout(90_000));
  await using client = new GitalyClient({ addresses: [`grpc://${server.info.grpc}`] });
  const repository = { storageName: "default", relativePath: "group/project.git" };
  await client.repository.createRepository({ repository });
  assert.equal((await client.repository.repositoryExists({ repository })).exists, true);

  const refs = "/group/project.git/info/refs?service=";
  const statusOf = async (route: string) => (await fetch(`http://${server.info.http}${route}`)).status;
  for (const route of ["/-/health", "/-/ready", "/metrics", `${refs}git-upload-pack`, `${refs}git-receive-pack`]) {
    assert.equal(await statusOf(route), 200, route);
  }
  // These say with their status which role the database server has.
  for (const route of ["/primary", "/replica", "/read-write", "/read-only", "/health"]) {
    assert.ok([200, 503].includes(await statusOf(route)), route);
  }
} finally {
  await server.drain();
}

const checked: string[] = [];
for await (const { name } of runChecks(config)) checked.push(name);
assert.ok(checked.includes("git"), checked.join());
process.stdout.write("ok\n");
