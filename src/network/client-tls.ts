/** A client's TLS settings. Certificates and keys are PEM strings; the names are those of Node's own TLS options. */
export interface ClientTls {
  /** The CAs that the client trusts. Default: the system's CAs. */
  readonly ca?: string;
  /** The client certificate, for nodes that require one. */
  readonly cert?: string;
  /** The key of `cert`. */
  readonly key?: string;
  /** The name that the node's certificate must have. Default: the host in the node's address. */
  readonly servername?: string;
}
