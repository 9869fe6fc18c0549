import * as z from "zod";
import { key } from "./key-spec.ts";
import { oneOf, text } from "./values.ts";

/** PEM has several lines, unlike other text. */
const pemKey = z
  .string("must be a string")
  .max(65_536, "must be at most 65536 characters")
  .refine((value) => /-----BEGIN [A-Z ]*PRIVATE KEY-----/.test(value), "must be a private key in PEM");

/** The keys of the table `[tls]`. */
export const tlsKeys = {
  "tls.certificate_path": key(
    "path",
    text(),
    "The node's certificate chain in PEM, leaf first. The TLS listeners present it, and the node uses it as its client certificate.",
    undefined,
    { unset: "none" },
  ),
  "tls.key_path": key("path", text(), "The certificate's private key, in PEM.", undefined, { unset: "none" }),
  "tls.key": key("secret", pemKey, "The key itself, instead of `tls.key_path`.", undefined, { unset: "none" }),
  "tls.client_ca_path": key(
    "path",
    text(),
    "CA bundle for client certificates, in PEM. Enables mutual TLS on gRPC: clients, other nodes included, must present a certificate from one of these CAs.",
    undefined,
    { unset: "no client certificate is required" },
  ),
  "tls.ca_path": key(
    "path",
    text(),
    "CA bundle that verifies other nodes' certificates, in PEM. For CLI commands: `--ca-file`.",
    undefined,
    { flag: "ca-file", unset: "the file in `SSL_CERT_FILE`, else the system's CAs" },
  ),
  "tls.min_version": key("string", oneOf("TLS 1.2", "TLS 1.3"), "Minimum TLS version of the listeners.", "TLS 1.2"),
} as const;
