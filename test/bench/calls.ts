import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { Client, credentials } from "@grpc/grpc-js";
import { messageCodec } from "../../src/proto/index.ts";
import { removeDataDirs, startGitaly } from "../support/gitaly-process.ts";
import { treeProcessorMs } from "../support/processor-time.ts";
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

interface Target {
  readonly client: Client;
  readonly pid: number;
}

const repository = { storageName: "default", relativePath: "bench/app.git" };

/** Small calls to a node beside the same calls to a server that has nothing to do: grpc-js alone, which answers with the same messages. */
export async function* benchCalls(options: CallsOptions, env: Record<string, string> = {}): AsyncGenerator<Figure> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  try {
    await using node = startGitaly(join(root, "node"), [], { ...env, GITALY_STORAGE_COMPACTIONS: "0" });
    const { http, grpc, pid } = await node.ready();
    const ours = { client: new Client(grpc, credentials.createInsecure()), pid };
    await ask(ours.client, callOf("RepositoryService/CreateRepository", { repository }));
    await pushCommits(`http://${http}/${repository.relativePath}`, options.packs);
    const calls = [
      callOf("RepositoryService/RepositoryExists", { repository }),
      callOf("CommitService/FindCommit", { repository, revision: Buffer.from("main") }),
    ];
    const answers = await Promise.all(calls.map(async (call) => `${call.method}=${(await ask(ours.client, call)).toString("base64")}`));
    await using echo = await startEcho(answers);
    for (const call of calls) for (const { client } of [ours, echo]) await askOften(client, call, options.warmUp, 16);
    for (const call of calls) for (const callers of options.callers) yield* compare(call, callers, ours, echo, options);
    ours.client.close();
  } finally {
    await removeDataDirs(root);
  }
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

async function startEcho(answers: readonly string[]): Promise<Target & AsyncDisposable> {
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

async function* compare(call: Call, callers: number, ours: Target, echo: Target, options: CallsOptions): AsyncGenerator<Figure> {
  const pairs: { readonly ours: Cost; readonly echo: Cost }[] = [];
  for (let round = 0; round < options.rounds; round++) {
    const first = await costOf(round % 2 === 0 ? ours : echo, call, callers, options.calls);
    const second = await costOf(round % 2 === 0 ? echo : ours, call, callers, options.calls);
    pairs.push(round % 2 === 0 ? { ours: first, echo: second } : { ours: second, echo: first });
  }
  const title = call.method.replace(/.*\//, "");
  for (const [name, unit, key, aim] of [
    [`${title}, ${callers} at once`, "/s", "perSecond", callers > 1 ? ">= 0.8" : `>= ${title === "FindCommit" ? 1305 : 2214} /s`],
    ["  processor time, each", "ms", "processorMs", "<= 1.15 and what it reads"],
  ] as const) {
    const middle = (of: (pair: (typeof pairs)[number]) => number) => median(pairs.map(of));
    yield {
      name,
      unit,
      ours: middle((pair) => pair.ours[key]),
      peer: middle((pair) => pair.echo[key]),
      peerName: "grpc-js alone",
      ratio: middle((pair) => pair.ours[key] / pair.echo[key]),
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
