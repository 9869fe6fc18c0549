import { createHmac, timingSafeEqual } from "node:crypto";
import { type Clock, CodedError } from "../../base/index.ts";
import type { Operation, Principal } from "./http-authenticator.ts";

/** The header in which a node passes the authenticated principal to a repository's owner. */
export const relayHeader = "gitaly-relay";

/** The maximum age of a header, and the maximum clock skew between nodes. */
const toleranceMs = 60_000;
const headerPattern = /^([\w-]{1,4000})\.([\w-]{43})$/;

/** Signed proof that a node has admitted a principal, for one kind of request to one repository. */
export class RelayCredentials {
  readonly #keys: readonly string[];
  readonly #clock: Clock;

  /** The nodes share the keys. The first one signs, and all of them verify. */
  constructor(keys: readonly string[], clock: Clock) {
    this.#keys = keys;
    this.#clock = clock;
  }

  /** The value of the header. Undefined if the nodes share no key. */
  create({ user, address, repositoryId, maxPackBytes }: Principal, method: string, operation: Operation): string | undefined {
    const [key] = this.#keys;
    if (key === undefined) return undefined;
    const payload = Buffer.from(JSON.stringify({ madeMs: this.#clock.now(), user, address, repositoryId, maxPackBytes })).toString(
      "base64url",
    );
    return `${payload}.${sign(payload, method, operation, key).toString("base64url")}`;
  }

  /** Verifies a request's header. Errors: `permission_denied` unless another node recently created it for this request. */
  read(header: string, method: string, operation: Operation): Principal {
    const [, payload = "", signature = ""] = headerPattern.exec(header) ?? [];
    const given = Buffer.from(signature, "base64url");
    // All keys are tried, so that timing does not reveal which one matches.
    const matching = this.#keys.filter((key) => given.length === 32 && timingSafeEqual(given, sign(payload, method, operation, key)));
    if (matching.length === 0) throw new CodedError("permission_denied", "only nodes that share a secret with this one may relay requests");
    const { madeMs, ...principal } = JSON.parse(Buffer.from(payload, "base64url").toString("utf8")) as Principal & {
      readonly madeMs: number;
    };
    if (Math.abs(this.#clock.now() - madeMs) > toleranceMs) {
      throw new CodedError("permission_denied", "this relayed request is too old, or the clock skew between two nodes exceeds a minute");
    }
    return principal;
  }
}

function sign(payload: string, method: string, { access, repository }: Operation, key: string): Buffer {
  const request = [method, access, repository?.storageName, repository?.relativePath];
  return createHmac("sha256", key)
    .update(`gitaly-relay-1\n${JSON.stringify(request)}\n${payload}`)
    .digest();
}
