import { createHmac, timingSafeEqual } from "node:crypto";
import { type Clock, CodedError, parseJson } from "../../base/index.ts";
import type { Operation, Principal } from "./http-authenticator.ts";
import { secretForms } from "./shared-secret.ts";

/** The header in which a node passes the authenticated principal to a repository's owner. */
export const relayHeader = "gitaly-relay";

/** The maximum age of a header, and the maximum clock skew between nodes. */
const toleranceMs = 60_000;
const headerPattern = /^([\w-]{1,4000})\.([\w-]{43})$/;

type Payload = Principal & { readonly madeMs: number; readonly secondSignature?: unknown };

/** Signed proof that a node has admitted a principal, for one kind of request to one repository. */
export class RelayCredentials {
  readonly #keys: readonly string[];
  readonly #verifyingKeys: readonly string[];
  readonly #clock: Clock;

  /** The nodes share the keys. The first one signs, and all of them verify. `unsentKeys` only verify. */
  constructor(keys: readonly string[], clock: Clock, unsentKeys: readonly string[] = []) {
    this.#verifyingKeys = [...keys, ...unsentKeys].flatMap(secretForms);
    this.#keys = keys;
    this.#clock = clock;
  }

  /** The value of the header. Undefined if the nodes share no key. */
  create({ user, address, repositoryId, maxPackBytes }: Principal, method: string, operation: Operation): string | undefined {
    const [key] = this.#keys;
    if (key === undefined) return undefined;
    const claims = { madeMs: this.#clock.now(), user, address, repositoryId, maxPackBytes };
    const [, trimmedKey] = secretForms(key);
    // For an owner that has the key without its BOM or blanks. Owners that do not know the field ignore it.
    const secondSignature = trimmedKey && sign(encode(claims), method, operation, trimmedKey);
    const payload = encode({ ...claims, secondSignature });
    return `${payload}.${sign(payload, method, operation, key)}`;
  }

  /** Verifies a request's header. Errors: `permission_denied` unless another node recently created it for this request. */
  read(header: string, method: string, operation: Operation): Principal {
    const [, payload = "", signature = ""] = headerPattern.exec(header) ?? [];
    const { secondSignature, ...claims } = Object(parseJson(Buffer.from(payload, "base64url").toString("utf8"))) as Payload;
    const isSigned = (text: string, given: unknown) => {
      const bytes = Buffer.from(typeof given === "string" ? given : "");
      // All keys are tried, so that timing does not reveal which one matches.
      const expected = this.#verifyingKeys.map((key) => Buffer.from(sign(text, method, operation, key)));
      return expected.filter((one) => one.length === bytes.length && timingSafeEqual(one, bytes)).length > 0;
    };
    if (!isSigned(payload, signature) && !isSigned(encode(claims), secondSignature)) {
      throw new CodedError("permission_denied", "only nodes that share a secret with this one may relay requests");
    }
    const { madeMs, ...principal } = claims;
    if (Math.abs(this.#clock.now() - madeMs) > toleranceMs) {
      throw new CodedError("permission_denied", "this relayed request is too old, or the clock skew between two nodes exceeds a minute");
    }
    return principal;
  }
}

function encode(payload: object): string {
  return Buffer.from(JSON.stringify(payload)).toString("base64url");
}

function sign(payload: string, method: string, { access, repository }: Operation, key: string): string {
  const request = [method, access, repository?.storageName, repository?.relativePath];
  return createHmac("sha256", key)
    .update(`gitaly-relay-1\n${JSON.stringify(request)}\n${payload}`)
    .digest("base64url");
}
