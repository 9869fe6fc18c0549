import { type Clock, CodedError, neverAborted, type Random } from "../../../src/base/index.ts";
import { type CallInfo, GitalyClient } from "../../../src/client/index.ts";
import type { SimNetwork } from "../../support/gossip/sim-network.ts";
import type { RoutingNode } from "./routing-node.ts";
import { SimConnection } from "./sim-connection.ts";

/** One call as its client saw it. */
export interface CallRecord {
  readonly relativePath: string;
  /** The nodes that answered, the last of which served the call. */
  readonly asked: readonly string[];
  readonly redirects: number;
  readonly error: unknown;
  readonly startedMs: number;
  readonly endedMs: number;
}

export interface RoutingClientDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly network: SimNetwork;
  readonly nodeOn: (host: string) => RoutingNode | undefined;
  readonly onCall: (record: CallRecord) => void;
}

export interface RoutingClientOptions {
  /** The client's own host. */
  readonly host: string;
  /** The hosts of the nodes that it is told of. */
  readonly seeds: readonly string[];
  readonly repositories: number;
  /** The longest time between two calls. Clients that call rarely know little of what happens. */
  readonly maxPauseMs: number;
}

/** The path of repository number `i`. */
export const pathOf = (i: number): string => `group/project-${i}.git`;

/** A deadline far beyond what a call may take when some nodes say nothing. */
const deadlineMs = 300_000;

/** Reads random repositories, one after the other, until it is stopped. */
export class RoutingClient implements AsyncDisposable {
  readonly #options: RoutingClientOptions;
  readonly #deps: RoutingClientDeps;
  readonly #client: GitalyClient;
  #isStopped = false;

  constructor(options: RoutingClientOptions, deps: RoutingClientDeps) {
    this.#options = options;
    this.#deps = deps;
    const { clock, random, network, nodeOn } = deps;
    const connect = (url: string) => new SimConnection(url, { clock, random, network, nodeOn, from: options.host }).client;
    this.#client = new GitalyClient({ addresses: options.seeds.map((host) => `grpc://${host}:8075`) }, { clock, random, connect });
    void this.#run();
  }

  async #run(): Promise<void> {
    const { clock, random, onCall } = this.#deps;
    while (!this.#isStopped) {
      await clock.sleep(random.float() * this.#options.maxPauseMs, neverAborted);
      const relativePath = pathOf(random.int(this.#options.repositories));
      const startedMs = clock.monotonic();
      const asked: string[] = [];
      let redirects = 0;
      const onAttempt = ({ node }: CallInfo) => void asked.push(node);
      const onHeader = ({ hops }: CallInfo) => {
        redirects = hops;
      };
      const repository = { storageName: "default", relativePath };
      const call = this.#client.repository.repositoryExists({ repository }, { deadlineMs, onAttempt, onHeader });
      const error = await call.then(
        () => undefined,
        (reason: unknown) => reason,
      );
      if (this.#isStopped && CodedError.is(error, "cancelled")) return;
      onCall({ relativePath, asked, redirects, error, startedMs, endedMs: clock.monotonic() });
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isStopped = true;
    await this.#client.close();
  }
}
