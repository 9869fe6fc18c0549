import { type Clock, systemClock, systemRandom } from "../../../src/base/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { HttpAccess, type HttpAccessDeps, postJson } from "../../../src/policy/auth/index.ts";
import { repositoryTokens } from "./repository-tokens.ts";

/** What the rules of an HTTP listener need. */
export function accessDeps(clock = systemClock): HttpAccessDeps {
  return { tokens: repositoryTokens([], clock), clock, random: systemRandom, logger: silentLogger, metrics: noMetrics, post: postJson };
}

/** The rules of an HTTP listener that lets everybody do everything and is known by `names`. With `relayKeys`, it relays requests. */
export function openAccess(names: readonly string[], relayKeys: readonly string[] = [], clock?: Clock): Promise<HttpAccess> {
  return HttpAccess.open({ names, auth: undefined, relayKeys }, accessDeps(clock));
}

/** The `Authorization` header for a user and a password. */
export function basic(user: string, password: string): string {
  return `Basic ${Buffer.from(`${user}:${password}`).toString("base64")}`;
}
