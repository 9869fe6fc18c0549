/** Why a TLS handshake has failed, as a client sees it. */
export type TlsFailure = "expired" | "not_yet_valid" | "unknown_ca" | "wrong_name" | "client_certificate";

/** In TLS 1.3, a client finishes its handshake before the server has judged its certificate. */
export const clientCertificateRefused = "the node asked for a client certificate and then closed the connection";

/** The first match applies. An alert comes from the server, so it is about the client's certificate. */
const patterns: readonly (readonly [TlsFailure, RegExp])[] = [
  ["client_certificate", /asked for a client certificate|alert (?:.*certificate|unknown ca)/],
  ["expired", /certificate has expired/],
  ["not_yet_valid", /certificate is not yet valid/],
  ["wrong_name", /does not match certificate/],
  ["unknown_ca", /self.signed certificate|unable to (?:verify|get .*issuer)|certificate signature failure/],
];

/** Classifies the message of a failed handshake, which errors carry in their field `tls`. Undefined for any other cause. */
export function tlsFailureOf(message: unknown): TlsFailure | undefined {
  return typeof message === "string" ? patterns.find(([, pattern]) => pattern.test(message))?.[0] : undefined;
}
