import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { Client, credentials } from "@grpc/grpc-js";
import { messageCodec } from "../../src/proto/index.ts";
import { treeProcessorMs } from "../support/base/processor-time.ts";
import { type GitalyProcess, removeDataDirs, startGitaly } from "../support/server/gitaly-process.ts";
import { startEarlierNode } from "./earlier-node.ts";
import { type Figure, median, timed } from "./figures.ts";
import { BranchHistory } from "./load-commits.ts";
import { RawRemote } from "./load-remote.ts";

export interface CallsOptions {
  /** Calls of each kind to each server before anything is measured. */
  readonly warmUp: number;
  readonly rounds: number;
  /** Per round and kind. */
  readonly calls: number;
  readonly callers: readonly number[];
  /** Pushes to the repository. Nothing is compacted meanwhile. */
  readonly packs: number;
  /** A checkout whose node is the peer. Default: grpc-js alone. */
  readonly before?: string | undefined;
}

/** A method with its encoded request. */
interface Call {
  readonly method: string;
  readonly request: Buffer;
}

/** What some calls took. */
interface Cost {
  readonly perSecond: number;
  /** Of the server with its children, for each call. */
  readonly processorMs: number;
}

interface Target extends AsyncDisposable {
  readonly client: Client;
  readonly pid: number;
}

const repository = { storageName: "default", relativePath: "bench/app.git" };
const besideEcho = { peerName: "grpc-js alone", one: "none", many: ">= 0.8", processor: "<= 1.15 and what it reads" };
const besideEarlier = { peerName: "before", one: ">= 1.8", many: ">= 2", processor: "none" };

/** Small calls to a node beside the same calls to a server that has nothing to do: grpc-js alone, which answers with the same messages. */
export async function* benchCalls(options: CallsOptions, env: Record<string, string> = {}): AsyncGenerator<Figure> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  try {
    await using node = startGitaly(join(root, "node"), [], { ...env, GITALY_STORAGE_COMPACTIONS: "0" });
    await using ours = await withRepository(node, options.packs);
    const calls = [
      callOf("RepositoryService/RepositoryExists", { repository }),
      callOf("CommitService/FindCommit", { repository, revision: Buffer.from("main") }),
    ];
    const answers = await Promise.all(calls.map(async (call) => `${call.method}=${(await ask(ours.client, call)).toString("base64")}`));
    await using earlier = options.before === undefined ? undefined : startEarlierNode(options.before, join(root, "earlier"));
    await using peer = await (earlier ? withRepository(earlier, options.packs) : startEcho(answers));
    for (const call of calls) for (const { client } of [ours, peer]) await askOften(client, call, options.warmUp, 16);
    for (const call of calls) for (const callers of options.callers) yield* compare(call, callers, ours, peer, options);
  } finally {
    await removeDataDirs(root);
  }
}

async function withRepository(node: GitalyProcess, packs: number): Promise<Target> {
  const { http, grpc, pid } = await node.ready();
  const client = new Client(grpc, credentials.createInsecure());
  await ask(client, callOf("RepositoryService/CreateRepository", { repository }));
  await pushCommits(`http://${http}/${repository.relativePath}`, packs);
  return { client, pid, [Symbol.asyncDispose]: async () => client.close() };
}

function callOf(name: string, request: object): Call {
  return { method: `gitaly.${name}`, request: messageCodec(`gitaly.${name.split("/")[1]}Request`).encode(request) };
}

async function pushCommits(url: string, count: number): Promise<void> {
  const remote = await RawRemote.open(url);
  const history = new BranchHistory();
  for (let i = 0; i < count; i++) {
    const { before, oid, pack } = history.next();
    await remote.push("refs/heads/main", before, oid, pack);
  }
}

async function startEcho(answers: readonly string[]): Promise<Target> {
  const script = fileURLToPath(new URL("echo-server.main.ts", import.meta.url));
  const child = spawn(process.execPath, ["--import", import.meta.resolve("tsx"), script, ...answers], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  const exited = once(child, "exit");
  const { value: port } = (await createInterface({ input: child.stdout })[Symbol.asyncIterator]().next()) as IteratorResult<string>;
  const client = new Client(`127.0.0.1:${port}`, credentials.createInsecure());
  return {
    client,
    pid: child.pid as number,
    [Symbol.asyncDispose]: async () => {
      client.close();
      child.stdin.end();
      await exited;
    },
  };
}

async function* compare(call: Call, callers: number, ours: Target, peer: Target, options: CallsOptions): AsyncGenerator<Figure> {
  const pairs: { readonly ours: Cost; readonly peer: Cost }[] = [];
  for (let round = 0; round < options.rounds; round++) {
    const first = await costOf(round % 2 === 0 ? ours : peer, call, callers, options.calls);
    const second = await costOf(round % 2 === 0 ? peer : ours, call, callers, options.calls);
    pairs.push(round % 2 === 0 ? { ours: first, peer: second } : { ours: second, peer: first });
  }
  const title = call.method.replace(/.*\//, "");
  const { peerName, ...aims } = options.before === undefined ? besideEcho : besideEarlier;
  for (const [name, unit, key, aim] of [
    [`${title}, ${callers} at once`, "/s", "perSecond", callers > 1 ? aims.many : aims.one],
    ["  CPU time, each", "ms", "processorMs", aims.processor],
  ] as const) {
    const middle = (of: (pair: (typeof pairs)[number]) => number) => median(pairs.map(of));
    yield {
      name,
      unit,
      ours: middle((pair) => pair.ours[key]),
      peer: middle((pair) => pair.peer[key]),
      peerName,
      ratio: middle((pair) => pair.ours[key] / pair.peer[key]),
      aim,
    };
  }
}

async function costOf({ client, pid }: Target, call: Call, callers: number, count: number): Promise<Cost> {
  const beforeMs = treeProcessorMs(pid);
  const ms = await timed(() => askOften(client, call, count, callers));
  return { perSecond: (1000 * count) / ms, processorMs: (treeProcessorMs(pid) - beforeMs) / count };
}

async function askOften(client: Client, call: Call, count: number, callers: number): Promise<void> {
  let left = count;
  const caller = async () => {
    while (left-- > 0) await ask(client, call);
  };
  await Promise.all(Array.from({ length: callers }, caller));
}

/** Sends a call and returns the encoded response. Nothing is decoded, so that the client leaves the processors to the server. */
function ask(client: Client, { method, request }: Call): Promise<Buffer> {
  const asIs = (bytes: Buffer) => bytes;
  return new Promise((resolve, reject) => {
    client.makeUnaryRequest(`/${method}`, asIs, asIs, request, (error, response) => (error ? reject(error) : resolve(response as Buffer)));
  });
}
