import type { NodeAddresses } from "../../../src/server/gitaly-server.ts";
import type { NodeProcess } from "../../../src/server/processes/node-process.ts";
import { deferred } from "../base/deferred.ts";

/** A process whose life a test writes. `orders` holds what it was told. */
export class ScriptedProcess implements NodeProcess {
  readonly orders: string[] = [];
  readonly #ready = deferred<NodeAddresses>();
  readonly #ended = deferred<string>();
  readonly ready = this.#ready.promise;
  readonly exited = this.#ended.promise;

  becomeReady(node: string): void {
    this.#ready.resolve({ node, grpc: `${node}:1`, http: `${node}:2`, gossip: `${node}:3` });
  }

  end(reason: string): void {
    this.#ended.resolve(reason);
  }

  drain(): void {
    this.orders.push("drain");
  }

  destroy(): void {
    this.orders.push("destroy");
    this.end("destroyed");
  }
}
