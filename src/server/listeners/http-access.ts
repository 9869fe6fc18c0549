import { hostname } from "node:os";
import type { Config } from "../../config/index.ts";
import { HttpAccess, type HttpAccessDeps, postJson } from "../../policy/auth/index.ts";

/** Opens the access control of the HTTP listener. Errors: `bad_config` if the password file cannot be read. */
export function openHttpAccess(config: Config, deps: Omit<HttpAccessDeps, "post">): Promise<HttpAccess> {
  const { http, https, advertiseHost, advertiseHttp, httpAccess, auth } = config;
  const { clock, random, logger, tokens } = deps;
  const advertised = [https?.host, advertiseHost, advertiseHttp && new URL(advertiseHttp).hostname].filter((name) => name !== undefined);
  const names = [hostname(), http.host, ...advertised, ...httpAccess.names];
  const relayKeys = [...(auth.token === undefined ? [] : [auth.token]), ...httpAccess.tokenKeys];
  return HttpAccess.open({ names, auth: httpAccess.auth, relayKeys }, { clock, random, logger, tokens, post: postJson });
}
