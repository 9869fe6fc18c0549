import { CodedError } from "../base/index.ts";
import type { RedirectError__Output } from "../proto/gen/gitaly_gossip/v1/RedirectError.ts";
import { type Address, parseAdvertisedAddress } from "./address.ts";

/** The next node for a call. */
export interface Target {
  readonly address: Address;
  /** The number of redirects that led there. The client sends it to the node. */
  readonly hops: number;
  /** True if the call needs a new connection. */
  readonly reconnect: boolean;
}

/** A node that receives a call with this hop count serves it instead of redirecting again. */
const servedHops = 2;
const maxOwners = 32;

/** Chooses the nodes that one call tries, in order, and decides when to give up. */
export class CallRoute {
  readonly #maxHops: number;
  readonly #start: readonly Address[];
  #queue: Target[];
  /** The URLs tried so far, in order. */
  readonly #tried: string[] = [];
  readonly #failed = new Set<string>();
  /** Nodes that redirected the call. They are alive, and any node can serve any repository. */
  readonly #redirectors: Address[] = [];
  #redirects = 0;
  #reconnected = false;
  #lastResort = false;
  readonly #retried = new Set<string>();
  #lastError: unknown;
  readonly #recentlyFailed: (address: Address) => boolean;

  /** The call tries `nodes` in this order, except that those with a recent connection failure come last. */
  constructor(maxHops: number, nodes: readonly Address[], recentlyFailed: (address: Address) => boolean = () => false) {
    this.#maxHops = maxHops;
    this.#recentlyFailed = recentlyFailed;
    const distinct = [...new Map(nodes.map((node) => [node.url, node])).values()];
    this.#start = distinct.sort((a, b) => Number(recentlyFailed(a)) - Number(recentlyFailed(b)));
    this.#queue = targets(this.#start, 0);
  }

  /** The URLs tried so far, in order. */
  get hops(): readonly string[] {
    return this.#tried;
  }

  /** The number of redirects followed so far. */
  get redirects(): number {
    return this.#redirects;
  }

  /** Chooses the next target. Errors: `redirect_exhausted`, `node_unavailable`. */
  next(): Target {
    let target = this.#queue.shift();
    if (!target && this.#redirects > 0 && !this.#lastResort) {
      this.#lastResort = true;
      const alive = [...new Set([...this.#redirectors.reverse(), ...this.#start])].filter(({ url }) => !this.#failed.has(url));
      this.#queue = targets(alive, servedHops);
      target = this.#queue.shift();
    }
    if (!target) throw this.#exhausted();
    this.#tried.push(target.address.url);
    return target;
  }

  /** Queues the target for one retry. @returns false if it was already retried. */
  retry(target: Target): boolean {
    if (this.#retried.has(target.address.url)) return false;
    this.#retried.add(target.address.url);
    this.#queue.unshift({ ...target, reconnect: false });
    return true;
  }

  /** Records that the target was unreachable or did not start the call. */
  failed(target: Target, error: unknown): void {
    this.#failed.add(target.address.url);
    this.#lastError = error;
  }

  /**
   * Records that the target redirected the call. `node` is the target's own name. Errors: `redirect_exhausted`.
   *
   * @returns the addresses of the owners.
   */
  redirected(target: Target, node: string, redirect: RedirectError__Output): Address[] {
    const { address, hops } = target;
    const owners = redirect.owners.slice(0, maxOwners).flatMap((owner) => parseAdvertisedAddress(owner.address) ?? []);
    this.#redirects++;
    if (this.#redirects > this.#maxHops) throw this.#error("redirected too often");
    const toItself = redirect.owners.some((owner) => node !== "" && owner.node === node) || owners.some(({ url }) => url === address.url);
    if (toItself) {
      if (this.#reconnected) throw this.#error("a node redirects to itself");
      this.#reconnected = true;
      this.#queue = [{ address, hops: hops + 1, reconnect: true }];
      return [];
    }
    this.#redirectors.push(address);
    // The redirector serves the call if no owner responds, which is cheaper than waiting for a dead one.
    this.#queue = targets(
      owners.filter((owner) => !this.#failed.has(owner.url) && !this.#recentlyFailed(owner)),
      hops + 1,
    );
    return owners;
  }

  #exhausted(): CodedError {
    // An error returned by a node is more informative than a failure to reach another one.
    if (CodedError.is(this.#lastError) && "node" in this.#lastError.fields) return this.#lastError;
    if (this.#redirects > 0) return this.#error("no owner of the repository responds");
    const tls = CodedError.is(this.#lastError) ? this.#lastError.fields["tls"] : undefined;
    const fields = { addresses: this.#tried, ...(tls === undefined ? {} : { tls }) };
    return new CodedError("node_unavailable", "no node responds", fields, { cause: this.#lastError });
  }

  #error(message: string): CodedError {
    return new CodedError("redirect_exhausted", message, { hops: this.#tried }, { cause: this.#lastError });
  }
}

function targets(addresses: readonly Address[], hops: number): Target[] {
  return addresses.map((address) => ({ address, hops, reconnect: false }));
}
