import { createHmac } from "node:crypto";
import { LRUCache } from "lru-cache";
import * as z from "zod";
import { type Clock, CodedError, entryLimit, parseJson, type Random, Semaphore, SingleFlight, startDeadline } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { AuthRequest, Credentials, HttpAuthenticator, Principal } from "./http-authenticator.ts";
import type { HttpPost } from "./http-client.ts";
import { LoginLimiter } from "./http-login-limiter.ts";

export interface WebhookOptions {
  readonly url: string;
  /** Signs the requests. Undefined: they are not signed. */
  readonly secret: string | undefined;
  /** Timeout of a webhook request. */
  readonly timeoutMs: number;
  /** While the webhook is unavailable, reads that it allowed within this time stay allowed. 0 disables this. */
  readonly graceMs: number;
}

interface WebhookDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly post: HttpPost;
}

/** The identity that the webhook admits. */
type Identity = Pick<Principal, "user" | "maxPackBytes">;

/** A cached "allow" response. */
interface Permission {
  readonly identity: Identity;
  readonly grantedAtMs: number;
  /** Until then, the webhook is not called again. */
  freshUntilMs: number;
}

/** A password with webhook requests in flight. */
interface PendingAttempt {
  readonly refund: () => void;
  inFlight: number;
  isWrong: boolean;
}

/** Git sends two to four requests per clone or push, and the webhook is called once for all of them. */
const freshMs = 10_000;
/** Maximum running and queued webhook requests. */
const maxConcurrent = 64;
const maxWaiting = 1000;

const singleLine = (maxLength: number) => z.string().transform((text) => text.replace(/\p{Cc}+/gu, " ").slice(0, maxLength));
const responseSchema = z.object({
  version: z.literal(1),
  result: z.enum(["allow", "refuse", "authenticate"]),
  message: singleLine(1000).optional(),
  user: singleLine(200).optional(),
  max_push_bytes: z.int().positive().optional(),
});
type WebhookResponse = z.infer<typeof responseSchema>;

/**
 * Delegates authentication and authorization to a webhook. Fails closed while it is unavailable, except for reads within the grace period.
 */
export class Webhook implements HttpAuthenticator {
  readonly #options: WebhookOptions;
  readonly #deps: WebhookDeps;
  readonly #key: Uint8Array;
  readonly #permissions = new LRUCache<string, Permission>(entryLimit(50_000));
  readonly #running = new SingleFlight<WebhookResponse>();
  readonly #permits = new Semaphore(maxConcurrent, maxWaiting);
  readonly #loginLimiter: LoginLimiter;
  readonly #pendingAttempts = new Map<string, PendingAttempt>();

  constructor(options: WebhookOptions, deps: WebhookDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#key = deps.random.bytes(32);
    this.#loginLimiter = new LoginLimiter(deps.clock);
  }

  async admit(request: AuthRequest, signal: AbortSignal): Promise<Identity> {
    const { clock } = this.#deps;
    const body = JSON.stringify(requestBodyOf(request));
    const key = this.#digest(body);
    const permission = this.#permissions.get(key);
    if (permission && clock.monotonic() < permission.freshUntilMs) return permission.identity;
    let response: WebhookResponse;
    try {
      response = await this.#running.run(key, signal, (shared) => this.#callWebhook(request, body, permission !== undefined, shared));
    } catch (error) {
      if (signal.aborted || CodedError.is(error, "limit_exceeded")) throw error;
      return this.#admitDuringOutage(request, permission, error);
    }
    if (response.result !== "allow") this.#permissions.delete(key);
    const identity = admittedIdentity(request, response);
    const nowMs = clock.monotonic();
    this.#permissions.set(key, { identity, grantedAtMs: nowMs, freshUntilMs: nowMs + freshMs });
    return identity;
  }

  /** `isKnown`: the webhook has allowed this request before, so it does not count as a login attempt. */
  async #callWebhook({ credentials, address }: AuthRequest, body: string, isKnown: boolean, signal: AbortSignal): Promise<WebhookResponse> {
    const { clock, post } = this.#deps;
    const { url, secret, timeoutMs } = this.#options;
    const endAttempt = credentials && !isKnown ? this.#beginAttempt(credentials, address) : undefined;
    let isWrong = false;
    try {
      using deadline = startDeadline(clock, timeoutMs, signal);
      using _permit = await this.#permits.acquire(deadline.signal);
      const response = parseResponse(await post(url, body, webhookSignature(body, secret, clock.now()), deadline.signal));
      isWrong = response.result === "authenticate";
      return response;
    } finally {
      endAttempt?.(isWrong);
    }
  }

  /**
   * Counts a password as a failed attempt until the webhook has responded. Clients clone many repositories at once, so concurrent requests
   * with the same password are one attempt.
   */
  #beginAttempt({ user, password }: Credentials, address: string): (isWrong: boolean) => void {
    const key = this.#digest(JSON.stringify([user, password, address]));
    const attempt = this.#pendingAttempts.get(key) ?? { refund: this.#loginLimiter.count(user, address), inFlight: 0, isWrong: false };
    this.#pendingAttempts.set(key, attempt);
    attempt.inFlight++;
    return (isWrong) => {
      attempt.inFlight--;
      attempt.isWrong ||= isWrong;
      if (attempt.inFlight > 0) return;
      this.#pendingAttempts.delete(key);
      if (!attempt.isWrong) attempt.refund();
    };
  }

  /** Keeps plaintext passwords out of the caches. */
  #digest(text: string): string {
    return createHmac("sha256", this.#key).update(text).digest("base64");
  }

  #admitDuringOutage({ access, repository }: AuthRequest, permission: Permission | undefined, error: unknown): Identity {
    const { clock, logger } = this.#deps;
    const nowMs = clock.monotonic();
    const goesOn = access === "read" && permission !== undefined && nowMs - permission.grantedAtMs < this.#options.graceMs;
    logger.warn("the authorization webhook does not respond", { error, access, ...repository, goesOn });
    if (!goesOn) {
      const message = `the server cannot check who may ${access === "read" ? "read" : "push"} here; try again later`;
      throw new CodedError("node_unavailable", message, {}, { cause: error, retryAfterMs: freshMs });
    }
    // The next requests of the same clone do not wait for the webhook again.
    permission.freshUntilMs = nowMs + freshMs;
    return permission.identity;
  }
}

/** The webhook's request body. Fields are added, never renamed. */
function requestBodyOf({ access, repository, credentials, address, sshUser }: AuthRequest) {
  return {
    version: 1,
    access,
    ...(repository && { storage: repository.storageName, repository: repository.relativePath }),
    ...(credentials && { user: credentials.user, password: credentials.password }),
    ...(sshUser !== undefined && { user: sshUser, protocol: "ssh" }),
    address,
  };
}

function parseResponse({ status, body }: Awaited<ReturnType<HttpPost>>): WebhookResponse {
  if (status !== 200) throw new CodedError("protocol_error", "the webhook returned a status other than 200", { status });
  const json = parseJson(body);
  if (json === undefined) throw new CodedError("protocol_error", "the webhook's response is not JSON");
  const parsed = responseSchema.safeParse(json);
  if (parsed.success) return parsed.data;
  throw new CodedError("protocol_error", "the webhook's response does not match the documented schema", {
    fields: parsed.error.issues.map(({ path }) => path.join(".")),
  });
}

/** The identity that the response admits. Errors: those of `HttpAuthenticator.admit`. */
function admittedIdentity(
  { credentials, sshUser }: AuthRequest,
  { result, message, user = sshUser ?? credentials?.user ?? "", max_push_bytes: maxPackBytes }: WebhookResponse,
): Identity {
  if (result === "allow") return { user, ...(maxPackBytes !== undefined && { maxPackBytes }) };
  if (sshUser !== undefined) throw new CodedError("permission_denied", message ?? "you may not do this");
  // Git prompts for credentials only after this status.
  if (result === "authenticate" || !credentials) {
    throw new CodedError(
      "unauthenticated",
      message ?? (credentials ? "wrong user or password" : "this node requires a user and a password"),
    );
  }
  throw new CodedError("permission_denied", message ?? "you may not do this");
}

/**
 * The signature headers of a webhook request; none without a secret. The timestamp is signed too, so that the webhook can reject replays.
 */
export function webhookSignature(body: string, secret: string | undefined, nowMs: number): Readonly<Record<string, string>> {
  if (secret === undefined) return {};
  const seconds = Math.floor(nowMs / 1000);
  return { "Gitaly-Signature": `t=${seconds},v1=${createHmac("sha256", secret).update(`${seconds}.${body}`).digest("hex")}` };
}
