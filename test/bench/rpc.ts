import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client, credentials } from "@grpc/grpc-js";
import { messageCodec } from "../../src/proto/index.ts";
import { type GitalyProcess, removeDataDirs, startGitaly } from "../support/gitaly-process.ts";
import { treeProcessorMs } from "../support/processor-time.ts";
import { git } from "../support/stock-git.ts";
import { type Figure, median, timed } from "./figures.ts";
import { makeBenchRepository, type RpcCase, rpcCases } from "./rpc-cases.ts";

const repository = { storageName: "default", relativePath: "bench/app.git" };

export interface RpcOptions {
  readonly commits: number;
  /** So many calls of each method count. */
  readonly calls: number;
  /** Calls before them that do not count: the engine compiles code in the background, which takes thousands of calls. */
  readonly warmUpMs: number;
  /** Only methods with this in their name. Default: all. */
  readonly only?: string | undefined;
}

/** What calls take on the server, one after the other, beside a run of git that answers the same. */
export async function* benchRpc(options: RpcOptions): AsyncGenerator<Figure> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  const source = join(root, "source");
  await makeBenchRepository(source, options.commits);
  try {
    await using node = startGitaly(join(root, "node"));
    const { grpc, http, pid } = await node.ready();
    const client = new Client(grpc, credentials.createInsecure());
    await ask(client, { method: "RepositoryService/CreateRepository", request: {}, git: [] });
    await git("-C", source, "push", "--quiet", "--mirror", `http://${http}/${repository.relativePath}`);
    await git("-C", source, "repack", "-adq", "--write-bitmap-index");
    const cases = (await rpcCases(source)).filter(({ method }) => method.includes(options.only ?? ""));
    for (const one of cases) yield* measure(one, { node, pid, client, source }, options);
    client.close();
  } finally {
    await removeDataDirs(root);
  }
}

interface Scene {
  readonly node: GitalyProcess;
  readonly pid: number;
  readonly client: Client;
  readonly source: string;
}

async function* measure(one: RpcCase, { node, pid, client, source }: Scene, { calls, warmUpMs }: RpcOptions): AsyncGenerator<Figure> {
  const startedMs = performance.now();
  do await ask(client, one);
  while (performance.now() - startedMs < warmUpMs);
  const from = node.output.stderr.length;
  const beforeMs = treeProcessorMs(pid);
  const ms = await timed(async () => {
    for (let i = 0; i < calls; i++) await ask(client, one);
  });
  const processorMs = (treeProcessorMs(pid) - beforeMs) / calls;
  const gitTimes: number[] = [];
  for (let i = 0; i < Math.min(calls, 20); i++) gitTimes.push(await timed(() => git("-C", source, ...one.git)));
  const [ours, peer] = [median(serverTimes(node.output.stderr.slice(from), one.method)), median(gitTimes)];
  const name = one.method.replace(/.*\//, "") + (one.what === undefined ? "" : ` (${one.what})`);
  yield { name, unit: "ms", ours, peer, peerName: "git", ratio: ours / peer, aim: one.aim ?? "none" };
  const perSecond = (1000 * calls) / ms;
  const more = { peerName: "git", ratio: undefined, aim: "none" };
  yield { name: "  calls of one client", unit: "/s", ours: perSecond, peer: 1000 / peer, ...more };
  yield { name: "  CPU time, each", unit: "ms", ours: processorMs, peer: 0, ...more };
}

/** How long the node worked on each call, as it wrote it to its log. */
function serverTimes(log: string, method: string): readonly number[] {
  const lines = log.split("\n").filter((line) => line.includes(`"/gitaly.${method}"`) && line.includes('"finished call"'));
  return lines.map((line) => (JSON.parse(line) as { "grpc.time_ms": number })["grpc.time_ms"]);
}

/** Sends a call and takes all of its answer, which nobody decodes. */
function ask(client: Client, { method, request }: RpcCase): Promise<void> {
  const asIs = (bytes: Buffer) => bytes;
  const encoded = messageCodec(`gitaly.${method.split("/")[1]}Request`).encode({ repository, ...request });
  // A stream of one answer looks the same on the wire as a single one.
  const call = client.makeServerStreamRequest(`/gitaly.${method}`, asIs, asIs, Buffer.from(encoded));
  return new Promise((resolve, reject) => {
    call.on("data", () => {});
    call.on("error", reject);
    call.on("end", resolve);
  });
}
