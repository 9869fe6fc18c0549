import type { Caller } from "./caller.ts";
import { networkOf } from "./ip-bytes.ts";
import type { RepositoryName } from "./repository-name.ts";

/** On whose behalf a request runs. Shared resources are divided by it. Each request has its own object. */
export interface Requester {
  /** The key of the per-client limits. */
  readonly client: string;
  readonly repository: string;
}

/** A client is an IPv4 address or an IPv6 /64. */
export function newRequester(caller: Caller, repository: RepositoryName | undefined): Requester {
  return new LazyRequester(caller.address ?? "", repository?.relativePath ?? "");
}

/** Most requests start no git process, so their address need not be parsed. */
class LazyRequester implements Requester {
  readonly repository: string;
  readonly #address: string;
  #client: string | undefined;

  constructor(address: string, repository: string) {
    this.#address = address;
    this.repository = repository;
  }

  get client(): string {
    this.#client ??= networkOf(this.#address) ?? "";
    return this.#client;
  }
}
