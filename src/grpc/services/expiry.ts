import { type Clock, CodedError, parseLifetime } from "../../base/index.ts";
import type { CallContext } from "../server/index.ts";

const key = "gitaly-expires-in";

/** The expiry of a repository that the call creates, from the call's metadata. Empty if it sets no lifetime. */
export function expiryOf(call: CallContext, clock: Clock): { readonly expiresAtMs?: number } {
  const text = call.metadata(key);
  if (text === undefined || text === "") return {};
  const lifetimeMs = parseLifetime(text);
  if (typeof lifetimeMs === "string") {
    throw new CodedError("invalid_argument", `${key} must be a time such as 12h or 7d, from a minute to ten years`, { key });
  }
  return { expiresAtMs: clock.now() + lifetimeMs };
}
