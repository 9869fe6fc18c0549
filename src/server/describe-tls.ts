import { isIP } from "node:net";
import { CodedError, systemClock } from "../base/index.ts";
import type { Config } from "../config/index.ts";
import { certificateExpiry, loadCertificateFiles, parseCertificates } from "../network/index.ts";
import { OwnHost } from "./listeners/own-host.ts";

/**
 * Describes the names and expiry of the node's certificate. Errors: `bad_config` if a file cannot be used, or if the certificate has
 * expired or does not cover the advertised host.
 */
export async function describeTls({ tls, grpcOverTls, https, advertiseHost }: Config): Promise<string> {
  const { cert } = await loadCertificateFiles(tls);
  if (cert === undefined) return "no certificate of its own";
  const [own] = parseCertificates(cert);
  const names = own.subjectAltName?.replaceAll(/(DNS|IP Address):/g, "") ?? "nobody";
  const { expiresAtMs, expiresSoon, text } = certificateExpiry(cert, systemClock.now());
  if (expiresAtMs <= systemClock.now()) throw new CodedError("bad_config", `${tls.certificatePath} ${text}`);
  for (const listener of [grpcOverTls, https]) {
    if (!listener) continue;
    const host = advertiseHost ?? new OwnHost(undefined).hostFor(listener.host, undefined);
    if (isIP(host) === 0 ? own.checkHost(host) : own.checkIP(host)) continue;
    throw new CodedError(
      "bad_config",
      `${tls.certificatePath} is for ${names}, and clients are sent to ${host}; set advertise_host to a name in the certificate`,
    );
  }
  return `${tls.certificatePath} is for ${names} and ${text}${expiresSoon ? "; it is time for a new one" : ""}`;
}
