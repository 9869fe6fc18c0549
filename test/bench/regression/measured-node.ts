import { setTimeout as delay } from "node:timers/promises";
import type { GitalyClient } from "../../../src/client/index.ts";
import { ownProcessorMs, preciseProcessorMs, treeProcessorMs } from "../../support/base/processor-time.ts";
import { until } from "../../support/base/until.ts";
import { nodeClient } from "../../support/client/node-client.ts";
import type { Build } from "../../support/releases/builds.ts";
import type { GitalyProcess, ReadyFacts } from "../../support/server/gitaly-process.ts";
import { timed } from "../figures.ts";
import type { Sample } from "./report.ts";

/** A node is quiet once it takes at most one clock tick of CPU time in this window. */
const quietWindowMs = 150;
const tickMs = 10;

interface Running {
  readonly process: GitalyProcess;
  readonly facts: ReadyFacts;
  readonly client: GitalyClient;
}

/** A node of one build, by default on a directory store. Its database is external, so PostgreSQL is not in its process tree. */
export class MeasuredNode implements AsyncDisposable {
  readonly #serve: () => GitalyProcess;
  #running: Running;

  private constructor(serve: () => GitalyProcess, running: Running) {
    this.#serve = serve;
    this.#running = running;
  }

  static async start(build: Build, dataDir: string, env: Readonly<Record<string, string>>): Promise<MeasuredNode> {
    const serve = () => build.serve(dataDir, [], env);
    return new MeasuredNode(serve, await whenReady(serve()));
  }

  get client(): GitalyClient {
    return this.#running.client;
  }

  get url(): string {
    return `http://${this.#running.facts.http}`;
  }

  /** The cost of each of the `count` operations in `work`. CPU time includes the background work that follows, such as compaction. */
  async measure(count: number, work: () => Promise<unknown>): Promise<Sample> {
    const beforeMs = await this.#cpuMsOnceQuiet();
    const wallMs = await timed(work);
    return { cpuMs: ((await this.#cpuMsOnceQuiet()) - beforeMs) / count, wallMs: wallMs / count };
  }

  /** Stops the node, and measures its next start until it is ready. */
  async measureRestart(): Promise<Sample> {
    await this.client.close();
    await this.#running.process.stop();
    const wallMs = await timed(async () => {
      this.#running = await whenReady(this.#serve());
    });
    return { cpuMs: treeProcessorMs(this.#running.facts.pid), wallMs };
  }

  /** CPU time per second without requests. Clock ticks are too coarse for the node's own threads. */
  async measureIdle(ms: number): Promise<Sample> {
    const { pid } = this.#running.facts;
    const cpuMs = () => preciseProcessorMs(pid) + treeProcessorMs(pid) - ownProcessorMs(pid);
    await this.#cpuMsOnceQuiet();
    const beforeMs = cpuMs();
    const wallMs = await timed(() => delay(ms));
    return { cpuMs: ((cpuMs() - beforeMs) * 1000) / wallMs };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.client.close();
    await this.#running.process[Symbol.asyncDispose]();
  }

  /** Earlier releases do not report their background work, so it is recognized by its CPU time. */
  async #cpuMsOnceQuiet(): Promise<number> {
    const { pid } = this.#running.facts;
    const isQuiet = async () => {
      const beforeMs = treeProcessorMs(pid);
      await delay(quietWindowMs);
      return treeProcessorMs(pid) - beforeMs <= tickMs;
    };
    await until("the node has finished its background work", isQuiet, 60_000);
    return treeProcessorMs(pid);
  }
}

async function whenReady(process: GitalyProcess): Promise<Running> {
  try {
    const facts = await process.ready();
    return { process, facts, client: nodeClient(facts.grpc) };
  } catch (error) {
    await process[Symbol.asyncDispose]();
    throw error;
  }
}
