import { createHmac, timingSafeEqual } from "node:crypto";
import { CodedError } from "../../base/index.ts";
import type { ByteRange, ObjectStream, StoreDeps } from "../../objectstore/index.ts";
import type { Artifact } from "../records/generation.ts";
import { artifactKey } from "../records/keys.ts";
import { readOrCreateUrlSecret } from "../records/recorded-id.ts";

/** An object that a client may read. */
interface PublicObject {
  readonly sizeBytes: number;
  /** Errors: `not_found`, `store_unavailable`. */
  read(range: ByteRange): Promise<ObjectStream>;
}

/** Issues signed URLs from which clients download artifacts. Anyone who knows a URL can use it until it expires. */
export interface PublicObjects {
  /** The protocol of the URLs: "http" or "https". */
  readonly protocol: string;

  /** Signs a URL. It expires earlier if the store's credentials do. Errors: `store_unavailable`, also if that is within `minMs`. */
  sign(poolId: string, artifact: Artifact, expiresInMs: number, signal: AbortSignal, minMs?: number): Promise<string>;

  /**
   * Opens the object of a URL for reads until `signal` aborts. `path` begins with `/-/objects/`. Errors: `permission_denied` if the URL has
   * expired or was changed; `not_found` if clients get the objects from the store itself.
   */
  open(path: string, query: URLSearchParams, signal: AbortSignal): Promise<PublicObject>;
}

/** The path prefix of an object that a node serves. The object's key follows it. */
const publicObjectRoot = "/-/objects/";

/** `publicUrl` is where clients reach the store, or any node of the cluster if the store is a directory. */
export function openPublicObjects(publicUrl: string, deps: StoreDeps): PublicObjects {
  const { direct } = deps.store;
  const protocol = new URL(publicUrl).protocol.replace(":", "");
  if (!direct) return new ServedObjects(publicUrl, protocol, deps);
  return {
    protocol,
    async sign(poolId, { name }, expiresInMs, _signal, minMs = 0) {
      const signed = await direct.signDownload(artifactKey(poolId, name), expiresInMs);
      if (signed.expiresInMs === undefined || signed.expiresInMs >= minMs) return signed.url;
      throw new CodedError("store_unavailable", "the credentials for the object store expire before a client would use the signed URL");
    },
    open: async () => {
      throw new CodedError("not_found", "clients get objects from the store itself");
    },
  };
}

/** Objects that clients read through a node. Every node of the cluster accepts what another one has signed. */
class ServedObjects implements PublicObjects {
  readonly protocol: string;
  readonly #publicUrl: string;
  readonly #deps: StoreDeps;
  #secret: string | undefined;

  constructor(publicUrl: string, protocol: string, deps: StoreDeps) {
    this.protocol = protocol;
    this.#publicUrl = publicUrl;
    this.#deps = deps;
  }

  async sign(poolId: string, { name, sizeBytes }: Artifact, expiresInMs: number, signal: AbortSignal): Promise<string> {
    const path = publicObjectRoot + artifactKey(poolId, name);
    const claims = `size=${sizeBytes}&expires=${Math.ceil((this.#deps.clock.now() + expiresInMs) / 1000)}`;
    return `${this.#publicUrl}${path}?${claims}&signature=${await this.#signature(path, claims, signal)}`;
  }

  async open(path: string, query: URLSearchParams, signal: AbortSignal): Promise<PublicObject> {
    const [size, expires, given] = ["size", "expires", "signature"].map((name) => query.get(name) ?? "");
    const expected = await this.#signature(path, `size=${size}&expires=${expires}`, signal);
    if (!isEqual(Buffer.from(expected), Buffer.from(given ?? "")))
      throw new CodedError("permission_denied", "the signature of the URL is wrong");
    if (Number(expires) * 1000 < this.#deps.clock.now()) throw new CodedError("permission_denied", "the URL has expired");
    const key = path.slice(publicObjectRoot.length);
    return {
      sizeBytes: Number(size),
      read: async (range) => {
        const stream = await this.#deps.store.open(key, signal, range);
        if (!stream) throw new CodedError("not_found", "the object is no longer in the store");
        return stream;
      },
    };
  }

  async #signature(path: string, claims: string, signal: AbortSignal): Promise<string> {
    this.#secret ??= await readOrCreateUrlSecret(this.#deps.store, this.#deps.random, signal);
    return createHmac("sha256", this.#secret).update(`${path}?${claims}`).digest("hex");
  }
}

function isEqual(expected: Uint8Array, given: Uint8Array): boolean {
  return given.length === expected.length && timingSafeEqual(expected, given);
}
