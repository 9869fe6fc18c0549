import { createHmac, timingSafeEqual } from "node:crypto";
import { type Clock, CodedError } from "../base/index.ts";
import type { Operation, Visitor } from "./http-guard.ts";

/** The header in which a node tells an owner of a repository whom it has let in. */
export const relayHeader = "gitaly-relay";

/** How old a header may be, and how far the clocks of two nodes may be apart. */
const toleranceMs = 60_000;
const shape = /^([\w-]{1,4000})\.([\w-]{43})$/;

/** Proves that a node has let a visitor in, for one kind of request to one repository. */
export class RelayCredentials {
  readonly #keys: readonly string[];
  readonly #clock: Clock;

  /** The nodes share the keys. The first one signs, and all of them verify. */
  constructor(keys: readonly string[], clock: Clock) {
    this.#keys = keys;
    this.#clock = clock;
  }

  /** The value of the header. Undefined if the nodes share no key. */
  create({ user, address, repositoryId, maxPackBytes }: Visitor, method: string, operation: Operation): string | undefined {
    const [key] = this.#keys;
    if (key === undefined) return undefined;
    const facts = Buffer.from(JSON.stringify({ madeMs: this.#clock.now(), user, address, repositoryId, maxPackBytes })).toString(
      "base64url",
    );
    return `${facts}.${sign(facts, method, operation, key).toString("base64url")}`;
  }

  /** Reads the header of a request. Errors: `permission_denied` unless another node made it for this request, a moment ago. */
  read(header: string, method: string, operation: Operation): Visitor {
    const [, facts = "", signature = ""] = shape.exec(header) ?? [];
    const given = Buffer.from(signature, "base64url");
    // All keys are tried, so that the time does not tell which one fits.
    const fitting = this.#keys.filter((key) => given.length === 32 && timingSafeEqual(given, sign(facts, method, operation, key)));
    if (fitting.length === 0) throw new CodedError("permission_denied", "only nodes that share a secret with this one may relay requests");
    const { madeMs, ...visitor } = JSON.parse(Buffer.from(facts, "base64url").toString("utf8")) as Visitor & { readonly madeMs: number };
    if (Math.abs(this.#clock.now() - madeMs) > toleranceMs) {
      throw new CodedError("permission_denied", "this relayed request is too old, or the clock skew between two nodes exceeds a minute");
    }
    return visitor;
  }
}

function sign(facts: string, method: string, { access, repository }: Operation, key: string): Buffer {
  const request = [method, access, repository?.storageName, repository?.relativePath];
  return createHmac("sha256", key)
    .update(`gitaly-relay-1\n${JSON.stringify(request)}\n${facts}`)
    .digest();
}
