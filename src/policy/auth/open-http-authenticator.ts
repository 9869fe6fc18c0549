import { createHash, timingSafeEqual } from "node:crypto";
import { type Clock, CodedError, type Random } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { type HttpAuthenticator, tokenUserName } from "./http-authenticator.ts";
import type { HttpPost } from "./http-client.ts";
import { PasswordFile } from "./http-password-file.ts";
import { Passwords } from "./http-passwords.ts";
import { Webhook, type WebhookOptions } from "./http-webhook.ts";
import { secretForms } from "./shared-secret.ts";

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
  readonly post: HttpPost;
}

/** Errors: `bad_config` if the password file cannot be read. */
export async function openHttpAuthenticator(auth: HttpAuth, deps: HttpAuthenticatorDeps): Promise<HttpAuthenticator> {
  if (auth.method === "webhook") return new Webhook(auth, deps);
  if (auth.method === "token") return secretAuthenticator(auth.secret);
  return passwordAuthenticator(new Passwords({ ...deps, file: await PasswordFile.open(auth.passwordFile, deps) }));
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

function secretAuthenticator(secret: string): HttpAuthenticator {
  const digest = (text: string) => createHash("sha256").update(text).digest();
  const expected = secretForms(secret).map(digest);
  return {
    admit: async ({ credentials, sshUser }) => {
      // The call that names the user has already presented the secret.
      if (sshUser !== undefined) return { user: sshUser };
      if (!credentials) throw new CodedError("unauthenticated", "this node requires a token as the password, with any user name");
      const given = digest(credentials.password);
      if (expected.some((form) => timingSafeEqual(given, form))) return { user: tokenUserName(credentials) };
      throw new CodedError("unauthenticated", "wrong token");
    },
  };
}
