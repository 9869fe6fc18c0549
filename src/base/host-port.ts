/** Formats HOST:PORT, with an IPv6 host in brackets. */
export function hostPort(host: string, port: number): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

/** The URL of the gRPC listener at `address`, which is HOST:PORT. */
export function grpcUrl(address: string, tls: boolean): string {
  return `${tls ? "grpcs" : "grpc"}://${address}`;
}

/**
 * Parses the result of `hostPort`. The host comes back without brackets. Returns undefined if `text` is not HOST:PORT.
 */
export function splitHostPort(text: string): { host: string; port: number } | undefined {
  const [, bracketed, plain, digits] = /^(?:\[([^\]]+)\]|([^:]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  return host === undefined ? undefined : { host, port: Number(digits) };
}

/** HOST:PORT of a database server's name, which may continue with `/DATABASE`. */
export function hostPortOf(name: string): string {
  return name.replace(/(:\d+)\/[^/:]*$/, "$1");
}
