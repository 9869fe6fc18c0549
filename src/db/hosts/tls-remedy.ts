import { errnoOf } from "../../base/index.ts";

const untrusted = /^(DEPTH_ZERO_SELF_SIGNED_CERT|SELF_SIGNED_CERT_IN_CHAIN|UNABLE_TO_(VERIFY_LEAF_SIGNATURE|GET_ISSUER_CERT(_LOCALLY)?))$/;

/** What to change after a connect that failed because of the TLS settings. Undefined for other errors. */
export function tlsRemedy(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const code = errnoOf(error) ?? "";
  if (untrusted.test(code)) {
    return "its certificate is not trusted; add sslrootcert=FILE with its CA to the URL. pg verifies certificates even for sslmode=require and prefer, unless the URL has uselibpqcompat=true";
  }
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID") {
    return "its certificate is for another host; use a name that it lists, or sslmode=verify-ca with uselibpqcompat=true and sslrootcert=FILE";
  }
  if (error.message === "The server does not support SSL connections") {
    return "it does not offer TLS; enable TLS there, or set sslmode=disable. pg does not fall back to plain text for sslmode=prefer";
  }
  if (/no encryption|SSL off|SSL required/.test(error.message)) return "it may require TLS; add sslmode=verify-full to the URL";
  return undefined;
}
