import { type RepositoryName, startDeadline } from "../../base/index.ts";
import type { CatalogCaller, CatalogToken } from "../../catalog/index.ts";
import type { CallContext } from "../server/index.ts";
import type { ServicesDeps } from "./services-deps.ts";

type Deps = Pick<ServicesDeps, "repositories" | "clock">;

/** The trailer's key. The request's metadata uses the same key. */
const key = "gitaly-consistency";
/** After a change, a call waits at most this long for the index to apply it. The change itself is already durable. */
const catalogWaitMs = 500;

/**
 * The read-your-writes tokens of one call: the caller sends them, sees its own writes through any node, and gets new ones. Applies only to
 * calls that send the key.
 */
export class CallerConsistency {
  /** The caller, as passed to catalog reads. */
  readonly caller: CatalogCaller;
  readonly #deps: Deps;
  readonly #call: CallContext;
  readonly #token: CatalogToken | undefined;

  constructor(deps: Deps, call: CallContext) {
    this.#deps = deps;
    this.#call = call;
    this.#token = call.consistency && deps.repositories().openToken(call.consistency);
    this.caller = { token: this.#token, maxStalenessMs: call.maxStalenessMs };
  }

  /** Sets the trailer after the call has changed the repository `name`. */
  async changed(name: RepositoryName): Promise<void> {
    if (this.#token) await awaitCatalogWrite(this.#deps, name, this.#token, this.#call.signal);
    this.setTrailer();
  }

  /** Sets the trailer after a call that changed nothing. */
  setTrailer(): void {
    // An empty value makes the caller drop its old tokens.
    if (this.#token) this.#call.setTrailer(key, this.#token.token ?? "");
  }
}

/**
 * Returns the token for an HTTP caller that sent `given` and has changed the repository `name`. Undefined if this node issues no tokens.
 */
export async function tokenAfterChange(
  deps: Deps,
  name: RepositoryName,
  given: readonly string[],
  signal: AbortSignal,
): Promise<string | undefined> {
  const token = deps.repositories().openToken(given);
  if (!token) return undefined;
  await awaitCatalogWrite(deps, name, token, signal);
  return token.token ?? "";
}

async function awaitCatalogWrite(deps: Deps, name: RepositoryName, token: CatalogToken, signal: AbortSignal): Promise<void> {
  using deadline = startDeadline(deps.clock, catalogWaitMs, signal);
  await deps.repositories().awaitCatalogWrite(name, token, deadline.signal);
}
