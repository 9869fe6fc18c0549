import type { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { CodedError } from "../../base/index.ts";
import type { Config } from "../../config/index.ts";
import { certificateExpiry, loadCertificateFiles, parseCertificates } from "../../network/index.ts";
import { OwnHost } from "../listeners/own-host.ts";
import type { Finding } from "./run-check.ts";

/** Whether the configuration names any file for TLS. */
export function usesTls({ tls }: Pick<Config, "tls">): boolean {
  return (tls.certificatePath ?? tls.caPath ?? tls.clientCaPath) !== undefined;
}

/** The listeners over TLS to whose advertised address clients are sent. A standalone node has no peers, and redirects no gRPC call. */
export function advertisedOverTls<T>({ storages }: Pick<Config, "storages">, grpc: T, https: T): readonly T[] {
  return storages.length > 0 ? [https] : [grpc, https];
}

/** The hosts to which a node that starts now would send its TLS clients. */
export function expectedTlsHosts(config: Config): readonly string[] {
  const { grpcOverTls, https, advertiseHost } = config;
  return advertisedOverTls(config, grpcOverTls, https).flatMap((listener) =>
    listener ? (advertiseHost ?? new OwnHost(undefined).hostFor(listener.host, undefined)) : [],
  );
}

/**
 * Checks the TLS files as a start would read them. Errors: `bad_config` if a file cannot be used, if the certificate or every CA of a file
 * is not valid now, or if the certificate does not cover one of `hosts`.
 */
export async function checkTls({ tls }: Pick<Config, "tls">, hosts: readonly string[], nowMs: number): Promise<Finding> {
  const { cert, ca, clientCa } = await loadCertificateFiles(tls).catch((cause: unknown) => {
    throw new CodedError("bad_config", "a node does not start with these files, and a running one keeps its old ones", {}, { cause });
  });
  const chain = cert === undefined ? undefined : parseCertificates(cert);
  const own = chain ? checkChain(`${tls.certificatePath}`, chain, hosts, nowMs) : { message: "no certificate of its own" };
  const warnings = [
    ...(ca === undefined ? [] : checkAuthorities(`${tls.caPath}`, issuersAmong(parseCertificates(ca), chain), nowMs)),
    ...(clientCa === undefined ? [] : checkAuthorities(`${tls.clientCaPath}`, parseCertificates(clientCa), nowMs)),
  ];
  return warnings.length === 0 ? own : { message: [own.message, ...new Set(warnings)].join("; "), note: true };
}

function checkChain(path: string, chain: ReturnType<typeof parseCertificates>, hosts: readonly string[], nowMs: number): Finding {
  const [own] = chain;
  const names = own.subjectAltName?.replaceAll(/(DNS|IP Address):/g, "") ?? "nobody";
  const invalid = chain.map((certificate) => whyInvalid(certificate, nowMs)).find((reason) => reason !== undefined);
  if (invalid !== undefined) throw new CodedError("bad_config", `${path} ${invalid}`);
  const host = hosts.find((each) => !(isIP(each) === 0 ? own.checkHost(each) : own.checkIP(each)));
  if (host !== undefined) {
    const remedy = "set advertise_host to a name in the certificate";
    throw new CodedError("bad_config", `${path} is for ${names}, and clients are sent to ${host}; ${remedy}`);
  }
  const { expiresSoon, text } = certificateExpiry(chain.join("\n"), nowMs);
  return { message: `${path} is for ${names} and ${text}${expiresSoon ? "; it is time for a new one" : ""}`, note: expiresSoon };
}

/** The CAs that have issued the node's own chain, which its peers must verify; all of them if none has. */
function issuersAmong(authorities: readonly X509Certificate[], chain: readonly X509Certificate[] = []): readonly X509Certificate[] {
  const issuers = authorities.filter((ca) => chain.some((certificate) => certificate.checkIssued(ca) && certificate.verify(ca.publicKey)));
  return issuers.length > 0 ? issuers : authorities;
}

/** One valid CA is enough, since a file holds the old and the new one during a replacement. Returns a warning if the last expires soon. */
function checkAuthorities(path: string, authorities: readonly X509Certificate[], nowMs: number): readonly string[] {
  const reasons = authorities.map((ca) => whyInvalid(ca, nowMs));
  const [last] = authorities
    .filter((_, i) => reasons[i] === undefined)
    .map((ca) => certificateExpiry(ca.toString(), nowMs))
    .sort((a, b) => b.expiresAtMs - a.expiresAtMs);
  if (!last) throw new CodedError("bad_config", `the CA in ${path} ${reasons[0]}`);
  return last.expiresSoon ? [`the CA in ${path} ${last.text}`] : [];
}

function whyInvalid(certificate: X509Certificate, nowMs: number): string | undefined {
  const fromMs = Date.parse(certificate.validFrom);
  if (nowMs < fromMs) return `is not valid before ${new Date(fromMs).toISOString()}`;
  const { expiresAtMs, text } = certificateExpiry(certificate.toString(), nowMs);
  return expiresAtMs <= nowMs ? text : undefined;
}
