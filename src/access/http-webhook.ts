import { createHmac } from "node:crypto";
import { LRUCache } from "lru-cache";
import { z } from "zod";
import { type Clock, CodedError, parseJson, type Random, Semaphore, SingleFlight, startDeadline } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import { Attempts } from "./http-attempts.ts";
import type { HttpPost } from "./http-client.ts";
import type { Credentials } from "./http-credentials.ts";
import type { HttpGuard, HttpQuestion, Visitor } from "./http-guard.ts";
import { webhookSignature } from "./webhook-signature.ts";

export interface WebhookOptions {
  readonly url: string;
  /** Signs the questions. Undefined: they are not signed. */
  readonly secret: string | undefined;
  /** The webhook has to answer within this time. */
  readonly timeoutMs: number;
  /** While the webhook does not answer, people go on reading what it let them read within this time. 0: nobody does. */
  readonly graceMs: number;
}

interface WebhookDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly post: HttpPost;
}

/** Whom the webhook lets in. */
type Guest = Pick<Visitor, "user" | "maxPackBytes">;

/** A yes of the webhook. */
interface Permission {
  readonly guest: Guest;
  readonly givenMs: number;
  /** Until then, the webhook is not asked again. */
  freshUntilMs: number;
}

/** A password that the webhook is being asked about. */
interface Guess {
  readonly takeBack: () => void;
  questions: number;
  isWrong: boolean;
}

/** Git sends two to four requests for one clone or push, and the webhook is asked once for all of them. */
const freshMs = 10_000;
/** Questions that run at once, and that wait. */
const maxQuestions = 64;
const maxWaiting = 1000;

const line = (maxLength: number) => z.string().transform((text) => text.replace(/\p{Cc}+/gu, " ").slice(0, maxLength));
const answerSchema = z.object({
  version: z.literal(1),
  result: z.enum(["allow", "refuse", "authenticate"]),
  message: line(1000).optional(),
  user: line(200).optional(),
  max_push_bytes: z.int().positive().optional(),
});
type Answer = z.infer<typeof answerSchema>;

/** Asks another program who may do what. Nobody may do anything while it does not answer, but for reads within the configured time. */
export class Webhook implements HttpGuard {
  readonly #options: WebhookOptions;
  readonly #deps: WebhookDeps;
  readonly #key: Uint8Array;
  readonly #permissions = new LRUCache<string, Permission>({ max: 50_000 });
  readonly #running = new SingleFlight<Answer>();
  readonly #places = new Semaphore(maxQuestions, maxWaiting);
  readonly #attempts: Attempts;
  readonly #guesses = new Map<string, Guess>();

  constructor(options: WebhookOptions, deps: WebhookDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#key = deps.random.bytes(32);
    this.#attempts = new Attempts(deps.clock);
  }

  async admit(question: HttpQuestion, signal: AbortSignal): Promise<Guest> {
    const { clock } = this.#deps;
    const body = JSON.stringify(questionOf(question));
    const key = this.#digest(body);
    const permission = this.#permissions.get(key);
    if (permission && clock.monotonic() < permission.freshUntilMs) return permission.guest;
    let answer: Answer;
    try {
      answer = await this.#running.run(key, signal, (shared) => this.#ask(question, body, permission !== undefined, shared));
    } catch (error) {
      if (signal.aborted || CodedError.is(error, "limit_exceeded")) throw error;
      return this.#withoutAnswer(question, permission, error);
    }
    if (answer.result !== "allow") this.#permissions.delete(key);
    const guest = admitted(question, answer);
    const nowMs = clock.monotonic();
    this.#permissions.set(key, { guest, givenMs: nowMs, freshUntilMs: nowMs + freshMs });
    return guest;
  }

  /** `isKnown`: the webhook has let the person in before, so nobody guesses. */
  async #ask({ credentials, address }: HttpQuestion, body: string, isKnown: boolean, signal: AbortSignal): Promise<Answer> {
    const { clock, post } = this.#deps;
    const { url, secret, timeoutMs } = this.#options;
    const answered = credentials && !isKnown ? this.#guess(credentials, address) : undefined;
    let isWrong = false;
    try {
      using deadline = startDeadline(clock, timeoutMs, signal);
      using _place = await this.#places.acquire(deadline.signal);
      const answer = readAnswer(await post(new URL(url), body, webhookSignature(body, secret, clock.now()), deadline.signal));
      isWrong = answer.result === "authenticate";
      return answer;
    } finally {
      answered?.(isWrong);
    }
  }

  /**
   * Counts a password as wrong until the webhook has answered. Programs clone many repositories at once, and the same password for all of them is
   * one attempt.
   */
  #guess({ user, password }: Credentials, address: string): (isWrong: boolean) => void {
    const key = this.#digest(JSON.stringify([user, password, address]));
    const guess = this.#guesses.get(key) ?? { takeBack: this.#attempts.count(user, address), questions: 0, isWrong: false };
    this.#guesses.set(key, guess);
    guess.questions++;
    return (isWrong) => {
      guess.questions--;
      guess.isWrong ||= isWrong;
      if (guess.questions > 0) return;
      this.#guesses.delete(key);
      if (!guess.isWrong) guess.takeBack();
    };
  }

  /** No password stays in memory. */
  #digest(text: string): string {
    return createHmac("sha256", this.#key).update(text).digest("base64");
  }

  #withoutAnswer({ access, repository }: HttpQuestion, permission: Permission | undefined, error: unknown): Guest {
    const { clock, logger } = this.#deps;
    const nowMs = clock.monotonic();
    const goesOn = access === "read" && permission !== undefined && nowMs - permission.givenMs < this.#options.graceMs;
    logger.warn("the authorization webhook does not respond", { error, access, ...repository, goesOn });
    if (!goesOn) {
      const message = `the server cannot check who may ${access === "read" ? "read" : "push"} here; try again later`;
      throw new CodedError("node_unavailable", message, {}, { cause: error, retryAfterMs: freshMs });
    }
    // The next requests of the same clone do not wait for the webhook again.
    permission.freshUntilMs = nowMs + freshMs;
    return permission.guest;
  }
}

/** What the webhook gets. Fields are added, never renamed. */
function questionOf({ access, repository, credentials, address, sshUser }: HttpQuestion) {
  return {
    version: 1,
    access,
    ...(repository && { storage: repository.storageName, repository: repository.relativePath }),
    ...(credentials && { user: credentials.user, password: credentials.password }),
    ...(sshUser !== undefined && { user: sshUser, protocol: "ssh" }),
    address,
  };
}

function readAnswer({ status, body }: Awaited<ReturnType<HttpPost>>): Answer {
  if (status !== 200) throw new CodedError("protocol_error", "the webhook returned a status other than 200", { status });
  const json = parseJson(body);
  if (json === undefined) throw new CodedError("protocol_error", "the webhook's response is not JSON");
  const answer = answerSchema.safeParse(json);
  if (answer.success) return answer.data;
  throw new CodedError("protocol_error", "the webhook's response does not match the documented schema", {
    fields: answer.error.issues.map(({ path }) => path.join(".")),
  });
}

/** Who is let in. Errors: those of `HttpGuard.admit`. */
function admitted(
  { credentials, sshUser }: HttpQuestion,
  { result, message, user = sshUser ?? credentials?.user ?? "", max_push_bytes: maxPackBytes }: Answer,
): Guest {
  if (result === "allow") return { user, ...(maxPackBytes !== undefined && { maxPackBytes }) };
  if (sshUser !== undefined) throw new CodedError("permission_denied", message ?? "you may not do this");
  // Git asks for a user and a password only after this status.
  if (result === "authenticate" || !credentials) {
    throw new CodedError(
      "unauthenticated",
      message ?? (credentials ? "wrong user or password" : "this node requires a user and a password"),
    );
  }
  throw new CodedError("permission_denied", message ?? "you may not do this");
}
