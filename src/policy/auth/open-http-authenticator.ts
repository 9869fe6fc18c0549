import { createHash, timingSafeEqual } from "node:crypto";
import { type Clock, CodedError, type Random } from "../../base/index.ts";
import type { Logger, Metrics } from "../../observability/index.ts";
import type { HttpAuthenticator } from "./http-authenticator.ts";
import type { HttpPost } from "./http-client.ts";
import { PasswordFile } from "./http-password-file.ts";
import { Passwords } from "./http-passwords.ts";
import { Webhook, type WebhookOptions } from "./http-webhook.ts";
import { secondTokenCounter, secretForms } from "./shared-secret.ts";

/** The HTTP authentication method. */
export type HttpAuth =
  /** The shared secret grants full access. */
  | { readonly method: "token"; readonly secret: string }
  /** The users in the file have full access. */
  | { readonly method: "basic"; readonly passwordFile: string }
  /** A webhook decides. */
  | ({ readonly method: "webhook" } & WebhookOptions);

export interface HttpAuthenticatorDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly post: HttpPost;
}

/** The method `token` also accepts `secondSecret`. Errors: `bad_config` if the password file cannot be read. */
export async function openHttpAuthenticator(
  auth: HttpAuth,
  secondSecret: string | undefined,
  deps: HttpAuthenticatorDeps,
): Promise<HttpAuthenticator> {
  if (auth.method === "webhook") return new Webhook(auth, deps);
  if (auth.method === "token") return secretAuthenticator(auth.secret, secondSecret, deps.metrics);
  const file = await PasswordFile.open(auth.passwordFile, deps);
  return { ...passwordAuthenticator(new Passwords({ ...deps, file })), passwordHashes: () => file.hashes() };
}

function passwordAuthenticator(passwords: Passwords): HttpAuthenticator {
  return {
    admit: async ({ credentials, address, sshUser }, signal) => {
      if (sshUser !== undefined) {
        if (await passwords.hasUser(sshUser)) return { user: sshUser };
        throw new CodedError("permission_denied", "the node does not know this user");
      }
      if (!credentials) throw new CodedError("unauthenticated", "this node requires a user and a password, or a token as the password");
      if (await passwords.verify(credentials, address, signal)) return { user: credentials.user };
      throw new CodedError("unauthenticated", "wrong user or password");
    },
  };
}

function secretAuthenticator(secret: string, secondSecret: string | undefined, metrics: Metrics): HttpAuthenticator {
  const digest = (text: string) => createHash("sha256").update(text).digest();
  const isAmong = (text: string, digests: readonly Buffer[]) => digests.some((one) => timingSafeEqual(digest(text), one));
  const first = secretForms(secret).map(digest);
  const second = secondSecret === undefined ? [] : secretForms(secondSecret).map(digest);
  const countSecond = secondTokenCounter(metrics, "http", secondSecret);
  return {
    admit: async ({ credentials, sshUser }) => {
      // The call that names the user has already presented the secret.
      if (sshUser !== undefined) return { user: sshUser };
      if (!credentials) throw new CodedError("unauthenticated", "this node requires a token as the password, with any user name");
      const { user, password } = credentials;
      if (!isAmong(password, first)) {
        if (!isAmong(password, second)) throw new CodedError("unauthenticated", "wrong token");
        countSecond();
      }
      // Some clients send a token as the name too, and names are stored and displayed widely.
      return { user: isAmong(user, [...first, ...second]) ? "" : user };
    },
  };
}
