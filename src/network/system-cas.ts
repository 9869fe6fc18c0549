import { readFileSync } from "node:fs";
import { decodeTextFile, normalizeText } from "../base/index.ts";

/** The CA bundle paths that Go searches: Debian, Red Hat, SUSE, Alpine and macOS. */
const bundlePaths = [
  "/etc/ssl/certs/ca-certificates.crt",
  "/etc/pki/tls/certs/ca-bundle.crt",
  "/etc/ssl/ca-bundle.pem",
  "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
  "/etc/ssl/cert.pem",
];

let cached: { readonly named: string | undefined; readonly text: string | undefined } | undefined;

/**
 * The CAs that this machine trusts, in PEM: the file in `SSL_CERT_FILE`, or else the system bundle. Read once. Undefined if there is no
 * such file; Node then uses its own list. Throws the platform's error if `SSL_CERT_FILE` cannot be read.
 */
export function systemCas(named: string | undefined = process.env["SSL_CERT_FILE"] || undefined): string | undefined {
  if (cached?.named !== named || !cached)
    cached = { named, text: named === undefined ? readFirstExisting(bundlePaths) : normalizeText(decodeTextFile(readFileSync(named))) };
  return cached.text;
}

function readFirstExisting(paths: readonly string[]): string | undefined {
  for (const path of paths) {
    try {
      return readFileSync(path, "utf8");
    } catch {
      // Most systems have only one of these files.
    }
  }
  return undefined;
}
