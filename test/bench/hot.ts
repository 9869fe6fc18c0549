import { randomBytes } from "node:crypto";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { GitalyClient } from "../../src/client/index.ts";
import { encodePkt } from "../../src/git/protocol/pkt-line.ts";
import { type NamespaceHost, openNamespaces } from "../support/cluster/network-namespaces.ts";
import { startPostgresCluster } from "../support/db/postgres-cluster.ts";
import { git } from "../support/git/stock-git.ts";
import { startTcpFront } from "../support/network/tcp-front.ts";
import { gitaly, removeDataDirs, startGitaly } from "../support/server/gitaly-process.ts";
import type { Figure } from "./figures.ts";

export interface HotOptions {
  /** The size of the repository. */
  readonly mb: number;
  /** So many clients clone it again and again. */
  readonly clients: number;
  /** How long to wait for more owners, and then for fewer. */
  readonly limitMs: number;
}

const repository = { storageName: "default", relativePath: "hot.git" };
const mbitPerSecond = 100;
/** Connections need this time to reach their speed, and clients to learn of a change. */
const settleMs = 3000;
const measureMs = 10_000;

/** Three nodes that send 100 Mbit/s each, and one repository that everybody clones: what further owners bring, and how soon. */
export async function* benchHot({ mb, clients, limitMs }: HotOptions, progress: (line: string) => void): AsyncGenerator<Figure> {
  const opened = openNamespaces(3, mbitPerSecond);
  if ("missing" in opened) return progress(`left out: ${opened.missing}`);
  using network = opened;
  await using scene = await openScene(network.hosts, network.address, mb);
  const { addresses, body } = scene;
  await using observer = new GitalyClient({ addresses });
  const owners = async () => (await observer.cluster.route({ repository })).replicas;
  /** The time until `isSo`, in seconds. */
  const secondsUntil = async (isSo: (replicas: number) => boolean): Promise<number> => {
    const startMs = performance.now();
    while (!isSo(await owners())) {
      if (performance.now() - startMs > limitMs) throw new Error(`after ${limitMs} ms the repository has ${await owners()} owners`);
      await delay(200);
    }
    return (performance.now() - startMs) / 1000;
  };
  const stop = new AbortController();
  let bytes = 0;
  const cloneOn = async (first: number) => {
    await using client = new GitalyClient({ addresses: [...addresses.slice(first), ...addresses.slice(0, first)] });
    const requests = async function* () {
      yield { repository, gitProtocol: "version=2" };
      yield { data: body };
    };
    while (!stop.signal.aborted) {
      for await (const { data } of client.smartHttp.postUploadPack(requests())) {
        bytes += data.length;
        if (stop.signal.aborted) break;
      }
    }
  };
  const loops = Promise.all(Array.from({ length: clients }, (_, i) => cloneOn(i % addresses.length)));
  // Reported at the end, when everything is put away.
  loops.catch(() => stop.abort());
  const rate = async (ms: number) => {
    const [fromBytes, fromMs] = [bytes, performance.now()];
    await delay(ms);
    return (bytes - fromBytes) / 1e6 / ((performance.now() - fromMs) / 1000);
  };
  const measured = async () => {
    const [raisedAfter, one] = await Promise.all([secondsUntil((count) => count > 1), delay(settleMs).then(() => rate(settleMs))]);
    progress(`more owners after ${raisedAfter.toFixed(1)} s; one sent ${one.toFixed(1)} MB/s`);
    await delay(settleMs * 2);
    return { raisedAfter, one, many: await rate(measureMs) };
  };
  const { raisedAfter, one, many } = await measured().finally(() => stop.abort());
  await loops;
  const loweredAfter = await secondsUntil((count) => count === 1);
  const name = `${clients} clients that clone ${mb} MB`;
  yield { name, unit: "MB/s", ours: many, peer: one, peerName: "one owner", ratio: many / one, aim: ">= 2" };
  const times = { unit: "s", peer: 0, peerName: "none", ratio: undefined };
  yield { ...times, name: "until there are more owners", ours: raisedAfter, aim: "< 30" };
  yield { ...times, name: "after the last clone, until there is one again", ours: loweredAfter, aim: "none" };
}

/** Nodes on `hosts` with a repository of random data. */
async function openScene(hosts: readonly NamespaceHost[], address: string, mb: number) {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  const resources: AsyncDisposable[] = [{ [Symbol.asyncDispose]: () => removeDataDirs(root) }];
  const use = <T extends AsyncDisposable>(resource: T): T => {
    resources.push(resource);
    return resource;
  };
  const dispose = async () => {
    for (const resource of resources.reverse()) await resource[Symbol.asyncDispose]();
  };
  try {
    const postgres = use(await startPostgresCluster({ replicas: 0 }));
    const front = use(await startTcpFront(postgres.primary.port, { host: address }));
    const database = new URL(postgres.primary.url);
    database.host = `${address}:${front.port}`;
    const env = { GITALY_DATABASE_URL: database.href, GITALY_OBJECT_STORAGE_URL: `file://${join(root, "objects")}` };
    const start = (host: NamespaceHost, ...args: string[]) => {
      const listen = ["--listen-addr", "--http-addr", "--gossip-addr"].flatMap((flag) => [flag, `${host.address}:0`]);
      return use(startGitaly(join(root, host.address), ["--insecure", ...listen, ...args], env, host.prefix)).ready();
    };
    const [founder, ...others] = hosts as [NamespaceHost, ...NamespaceHost[]];
    const first = await start(founder);
    const joined = await Promise.all(others.map((host) => start(host, "--join-addr", `http://${first.grpc}`)));
    const addresses = [first, ...joined].map(({ grpc }) => grpc);
    const url = `http://${first.http}/${repository.relativePath}`;
    await gitaly(["repo", "create", repository.relativePath, "--addr", `http://${addresses[0]}`]);
    const source = join(root, "source");
    await git("init", "--quiet", "--initial-branch=main", source);
    writeFileSync(join(source, "file"), randomBytes(mb * 1_000_000));
    await git("-C", source, "add", ".");
    await git("-C", source, "commit", "--quiet", "--message", "random data");
    await git("-C", source, "push", "--quiet", url, "main");
    const oid = (await git("-C", source, "rev-parse", "main")).trim();
    const fetch = [
      encodePkt("command=fetch"),
      Buffer.from("0001"),
      encodePkt("no-progress"),
      encodePkt(`want ${oid}\n`),
      encodePkt("done\n"),
    ];
    const body = Buffer.concat([...fetch, Buffer.from("0000")]);
    return { addresses, body, [Symbol.asyncDispose]: dispose };
  } catch (error) {
    await dispose();
    throw error;
  }
}
