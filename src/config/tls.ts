import type { Config } from "./config.ts";
import type { KeyName, ValueOf } from "./keys.ts";
import type { Merged } from "./merge.ts";
import type { Problem } from "./problems.ts";

type PathKey = "tls.certificate_path" | "tls.key_path" | "tls.client_ca_path" | "tls.ca_path";

/** The certificates of the node. `path` returns the absolute path in a key. */
export function tlsConfig(value: ValueOf, path: (key: PathKey) => string | undefined): Config["tls"] {
  return {
    certificatePath: path("tls.certificate_path"),
    keyPath: path("tls.key_path"),
    key: value("tls.key"),
    clientCaPath: path("tls.client_ca_path"),
    caPath: path("tls.ca_path"),
    minVersion: value("tls.min_version") === "TLS 1.3" ? "TLSv1.3" : "TLSv1.2",
  };
}

/** Finds TLS listeners without a certificate, and incomplete key pairs. `problemAt` creates a problem at the location of a key. */
export function tlsProblems({ settings, problems: found }: Merged, problemAt: (key: KeyName, message: string) => Problem): Problem[] {
  // A key with a bad value is missing here.
  if (found.some(({ name }) => /^(GITALY_)?(tls|https)/i.test(name))) return [];
  const has = (key: KeyName) => settings.has(key);
  const problems: Problem[] = [];
  const need = (key: KeyName, other: KeyName, message = `needs ${other}`) => {
    if (has(key) && !has(other)) problems.push(problemAt(key, message));
  };
  need("tls_listen_addr", "tls.certificate_path");
  need("https_addr", "tls.certificate_path");
  if (!has("tls.key")) need("tls.certificate_path", "tls.key_path", "needs tls.key_path, or tls.key");
  need("tls.key_path", "tls.certificate_path");
  need("tls.key", "tls.certificate_path");
  need("tls.client_ca_path", "tls_listen_addr");
  if (has("tls.key") && has("tls.key_path")) problems.push(problemAt("tls.key", "cannot be combined with tls.key_path; give one of them"));
  return problems;
}
