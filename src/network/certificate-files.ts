import { X509Certificate } from "node:crypto";
import { createSecureContext, type SecureVersion } from "node:tls";
import { CodedError, errnoOf, readTextFile } from "../base/index.ts";

/** Paths of a node's certificates and keys. */
export interface TlsOptions {
  /** The node's certificate, followed by its intermediate certificates. Undefined if the node has none. */
  readonly certificatePath: string | undefined;
  readonly keyPath: string | undefined;
  /** The key itself, in PEM, instead of `keyPath`. */
  readonly key: string | undefined;
  /** The CAs for client certificates. If set, gRPC over TLS requires a client certificate. */
  readonly clientCaPath: string | undefined;
  /** The CAs for verifying other nodes. Undefined means the system's CAs. */
  readonly caPath: string | undefined;
  readonly minVersion: SecureVersion;
}

/** The content of the files, in PEM. */
export interface CertificateFiles {
  readonly cert: string | undefined;
  readonly key: string | undefined;
  readonly clientCa: string | undefined;
  readonly ca: string | undefined;
}

/** Reads and validates the files. Errors: `bad_config`. */
export async function loadCertificateFiles(options: TlsOptions): Promise<CertificateFiles> {
  const files = await readCertificateFiles(options);
  checkCertificateFiles(files, options);
  return files;
}

/** Reads the files. Errors: `bad_config` if one of them cannot be read. */
export async function readCertificateFiles(options: TlsOptions): Promise<CertificateFiles> {
  const read = async (key: string, path: string | undefined) => {
    if (path === undefined) return undefined;
    try {
      return await readTextFile(path);
    } catch (error) {
      throw new CodedError("bad_config", `${key}: the file cannot be read`, { path, errno: errnoOf(error) }, { cause: error });
    }
  };
  const [cert, key, clientCa, ca] = await Promise.all([
    read("tls.certificate_path", options.certificatePath),
    options.key ?? read("tls.key_path", options.keyPath),
    read("tls.client_ca_path", options.clientCaPath),
    read("tls.ca_path", options.caPath),
  ]);
  return { cert, key, clientCa, ca };
}

/** Rejects files that no listener or client could use. Errors: `bad_config`. */
export function checkCertificateFiles({ cert, key, clientCa, ca }: CertificateFiles, options: TlsOptions): void {
  const check = (key: string, path: string | undefined, use: () => unknown) => {
    try {
      use();
    } catch (error) {
      // The message comes from OpenSSL and contains no key material.
      const reason = error instanceof Error ? error.message : String(error);
      throw new CodedError("bad_config", `${key}: the file cannot be used`, { path, reason }, { cause: error });
    }
  };
  if (clientCa !== undefined) check("tls.client_ca_path", options.clientCaPath, () => parseCertificates(clientCa));
  if (ca !== undefined) check("tls.ca_path", options.caPath, () => parseCertificates(ca));
  if (cert === undefined) return;
  check("tls.certificate_path", options.certificatePath, () => {
    parseCertificates(cert);
    createSecureContext({ cert, ...(key === undefined ? {} : { key }) });
  });
}

/** Parses the certificates in a PEM bundle. Throws if there is none, or if one is malformed. */
export function parseCertificates(text: string): readonly [X509Certificate, ...X509Certificate[]] {
  const blocks = text.match(/-----BEGIN CERTIFICATE-----[^-]*(?:-----END CERTIFICATE-----)?/g) ?? [];
  const [first, ...others] = blocks.map((block) => new X509Certificate(block));
  if (!first) throw new Error("there is no certificate in it");
  return [first, ...others];
}
