import { createHash, timingSafeEqual } from "node:crypto";
import { type Clock, CodedError, type Random } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import type { HttpPost } from "./http-client.ts";
import { nameBeside } from "./http-credentials.ts";
import type { HttpGuard } from "./http-guard.ts";
import { PasswordFile } from "./http-password-file.ts";
import { Passwords } from "./http-passwords.ts";
import { Webhook, type WebhookOptions } from "./http-webhook.ts";

/** How the node finds out who may do what. */
export type HttpAuth =
  /** Whoever knows the secret may do everything. */
  | { readonly method: "token"; readonly secret: string }
  /** The users in the file may do everything. */
  | { readonly method: "basic"; readonly passwordFile: string }
  /** Another program decides. */
  | ({ readonly method: "webhook" } & WebhookOptions);

export interface HttpGuardDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly post: HttpPost;
}

/** Errors: `bad_config` if the password file cannot be read. */
export async function openHttpGuard(auth: HttpAuth, deps: HttpGuardDeps): Promise<HttpGuard> {
  if (auth.method === "webhook") return new Webhook(auth, deps);
  if (auth.method === "token") return secretGuard(auth.secret);
  return passwordGuard(new Passwords({ ...deps, file: await PasswordFile.open(auth.passwordFile, deps) }));
}

function passwordGuard(passwords: Passwords): HttpGuard {
  return {
    admit: async ({ credentials, address, sshUser }, signal) => {
      if (sshUser !== undefined) {
        if (await passwords.knows(sshUser)) return { user: sshUser };
        throw new CodedError("permission_denied", "the node does not know this user");
      }
      if (!credentials) throw new CodedError("unauthenticated", "this node requires a user and a password, or a token as the password");
      if (await passwords.areRight(credentials, address, signal)) return { user: credentials.user };
      throw new CodedError("unauthenticated", "wrong user or password");
    },
  };
}

function secretGuard(secret: string): HttpGuard {
  const digest = (text: string) => createHash("sha256").update(text).digest();
  const expected = digest(secret);
  return {
    admit: async ({ credentials, sshUser }) => {
      // The call that names the user has shown the secret.
      if (sshUser !== undefined) return { user: sshUser };
      if (!credentials) throw new CodedError("unauthenticated", "this node requires a token as the password, with any user name");
      if (timingSafeEqual(digest(credentials.password), expected)) return { user: nameBeside(credentials) };
      throw new CodedError("unauthenticated", "wrong token");
    },
  };
}
