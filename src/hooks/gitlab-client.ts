import { createHmac } from "node:crypto";
import type { z } from "zod";
import { type Caller, type Clock, CodedError, parseJson, startDeadline } from "../base/index.ts";
import type { HttpPost, HttpRoute } from "../policy/auth/index.ts";

export interface GitlabOptions {
  /** `http://`, `https://`, or `http+unix://` with the escaped path of a socket. */
  readonly url: string;
  /** The path below which GitLab is served on a socket. A URL of the other kinds has it already. */
  readonly relativeUrlRoot: string;
  /** The shared secret for GitLab's internal API. */
  readonly secret: string;
  /** Tried when GitLab refuses `secret`. */
  readonly secondSecret?: string | undefined;
  readonly readTimeoutMs: number;
  /** For a proxy in front of GitLab. */
  readonly user: string | undefined;
  readonly password: string | undefined;
  /** CA certificates for GitLab, in PEM. Undefined means the platform's. */
  readonly ca: string | undefined;
}

export interface GitlabClientDeps {
  readonly post: HttpPost;
  readonly clock: Clock;
}

/** GitLab's response to one request. */
export interface GitlabResponse {
  readonly status: number;
  /** Undefined unless it is JSON. */
  readonly json: unknown;
}

const apiPath = "/api/v4/internal";
const tokenTtlSeconds = 60;
const socketScheme = "http+unix://";

/** Calls GitLab's internal API as Gitaly does. */
export class GitlabClient {
  readonly #options: GitlabOptions;
  readonly #deps: GitlabClientDeps;

  constructor(options: GitlabOptions, deps: GitlabClientDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  /**
   * Posts `payload` to a path below the internal API on behalf of `caller`. Errors: `deadline_exceeded`, those of the network, the signal's
   * reason.
   */
  async request(path: string, payload: Readonly<Record<string, unknown>>, caller: Caller, signal: AbortSignal): Promise<GitlabResponse> {
    const { clock, post } = this.#deps;
    using deadline = startDeadline(clock, this.#options.readTimeoutMs, signal);
    const ownHeaders = {
      Accept: "application/json",
      ...(caller.forwardedFor && { "X-Forwarded-For": caller.forwardedFor }),
      ...(caller.correlationId && { "X-Request-Id": caller.correlationId }),
    };
    const send = async (options: GitlabOptions): Promise<GitlabResponse> => {
      const { url, headers, route } = gitlabRequest(options, path, clock.now());
      const { status, body } = await post(url, JSON.stringify(payload), { ...headers, ...ownHeaders }, deadline.signal, route);
      return { status, json: parseJson(body) };
    };
    const response = await send(this.#options);
    const second = withSecondSecret(this.#options);
    // GitLab checks the secret before it acts. A push that it denies gets 401 too, but with a `status` in the body.
    const isSecretRefused = response.status === 401 && !Object.hasOwn(Object(response.json), "status");
    return second && isSecretRefused ? await send(second) : response;
  }
}

/** The options for repeating a request whose secret GitLab has refused. Undefined without a second secret. */
export function withSecondSecret({ secondSecret, ...options }: GitlabOptions): GitlabOptions | undefined {
  return secondSecret ? { ...options, secret: secondSecret } : undefined;
}

/** The URL, route and authentication headers of a request to a path below the internal API. */
export function gitlabRequest({ url, relativeUrlRoot, ca, secret, user, password }: GitlabOptions, path: string, nowMs: number) {
  const isSocket = url.startsWith(socketScheme);
  const [, base = "", query] = /^([^?]*)(?:\?(.*))?$/s.exec(isSocket ? `http://unix/${relativeUrlRoot.replace(/^\//, "")}` : url) ?? [];
  const ownQuery = query ? `${path.includes("?") ? "&" : "?"}${query}` : "";
  const route: HttpRoute = {
    ...(ca === undefined ? {} : { ca }),
    ...(isSocket ? { socketPath: decodeURIComponent(url.slice(socketScheme.length)) } : {}),
  };
  const headers = {
    "Gitlab-Shell-Api-Request": apiToken(secret, nowMs),
    ...(user && password ? { Authorization: `Basic ${Buffer.from(`${user}:${password}`).toString("base64")}` } : {}),
  };
  return { url: `${base.replace(/\/+$/, "")}${apiPath}${path}${ownQuery}`, headers, route };
}

/** Parses a response with status 200 or 300. Errors: `protocol_error`. */
export function parseResponse<T>(schema: z.ZodType<T>, { status, json }: GitlabResponse): T {
  const parsed = status === 200 || status === 300 ? schema.safeParse(json) : undefined;
  if (parsed?.success) return parsed.data;
  throw new CodedError("protocol_error", "GitLab's internal API did not respond as expected", { status });
}

/** A JSON Web Token that is valid for a minute. */
function apiToken(secret: string, nowMs: number): string {
  const encode = (value: unknown) => Buffer.from(JSON.stringify(value)).toString("base64url");
  const iat = Math.floor(nowMs / 1000);
  const signed = `${encode({ alg: "HS256", typ: "JWT" })}.${encode({ iss: "gitlab-shell", iat, exp: iat + tokenTtlSeconds })}`;
  return `${signed}.${createHmac("sha256", secret.trim()).update(signed).digest("base64url")}`;
}
