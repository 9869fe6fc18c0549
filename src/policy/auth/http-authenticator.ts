import type { RepositoryName } from "../../base/index.ts";

/** A user's name and password. */
export interface Credentials {
  readonly user: string;
  readonly password: string;
}

const scheme = /^basic +([A-Za-z0-9+/=_-]+)$/i;
const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** The operation to authorize. */
export interface Operation {
  readonly access: "read" | "write";
  /** Undefined if the request is about the node itself. */
  readonly repository?: RepositoryName;
}

/** The sender of an admitted request. */
export interface Principal {
  /** "" if anonymous. Without an authenticator, the name is unverified. */
  readonly user: string;
  /** The client's network address as the first node saw it; "" if it has disconnected. */
  readonly address: string;
  /** The largest pack that the principal may push. Undefined: the node's limit. */
  readonly maxPackBytes?: number;
  /** The id of the only repository that the principal may open. Undefined: any. */
  readonly repositoryId?: string;
}

/** A request without a repository token. */
export interface AuthRequest extends Operation {
  /** The user authenticated by an SSH key. Such a request has no credentials. */
  readonly sshUser?: string;
  readonly credentials: Credentials | undefined;
  /** The client's network address; "" if it has disconnected. */
  readonly address: string;
}

/** Authenticates and authorizes requests. */
export interface HttpAuthenticator {
  /**
   * Returns the sender's identity, or rejects the request. Errors: `unauthenticated`, `permission_denied`, `limit_exceeded` after too many
   * failed attempts, `node_unavailable` if no decision is possible now.
   */
  admit(request: AuthRequest, signal: AbortSignal): Promise<Pick<Principal, "user" | "maxPackBytes">>;
  /** The hashes by user that apply now, if it uses a password file. */
  readonly passwordHashes?: () => Promise<ReadonlyMap<string, string>>;
}

/**
 * The user name sent with a token. "" if it is the token itself, as some clients send it, because names are stored and displayed widely.
 */
export function tokenUserName({ user, password }: Credentials): string {
  return user === password ? "" : user;
}

/** Parses an `Authorization` header with Basic credentials, without verifying them. Undefined if they are missing or malformed. */
export function readCredentials(authorization: string | undefined): Credentials | undefined {
  const encoded = scheme.exec(authorization?.trim() ?? "")?.[1];
  if (encoded === undefined) return undefined;
  try {
    const text = utf8.decode(Buffer.from(encoded, "base64"));
    const colon = text.indexOf(":");
    return colon < 0 || /\p{Cc}/u.test(text) ? undefined : { user: text.slice(0, colon), password: text.slice(colon + 1) };
  } catch {
    return undefined;
  }
}
