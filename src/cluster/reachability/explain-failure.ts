import { addressText, type Cause, type Endpoints, type Path, type PathFailure } from "./paths.ts";

const pathNames: Readonly<Record<Path, { readonly name: string; readonly protocol: string; readonly key: string }>> = {
  grpc: { name: "gRPC", protocol: "TCP", key: "listen_addr" },
  http: { name: "HTTP", protocol: "TCP", key: "http_addr" },
  gossip_tcp: { name: "gossip", protocol: "TCP", key: "cluster.gossip_addr" },
  gossip_udp: { name: "gossip", protocol: "UDP", key: "cluster.gossip_addr" },
};

/** The remedy for a node whose listeners have their default addresses. */
export const loopbackRemedy = 'nodes listen on loopback by default; for several hosts, give each the file that "gitaly config init" writes';

/** Describes how a request to `address` (HOST:PORT) failed, with the likely remedy. */
export function explainCause(address: string, { path, cause }: PathFailure): string {
  const { name, protocol, key } = pathNames[path];
  const port = `${protocol} port ${address.slice(address.lastIndexOf(":") + 1)}`;
  const texts: Readonly<Record<Cause, string>> = {
    refused: `connection refused; check that the node runs, its ${key} and advertise_host, and that no firewall rejects ${port}`,
    timeout: `timed out; allow ${port} between the hosts, or correct advertise_host`,
    no_route: "no route to the host; check that the host is up, and its advertise_host",
    dns: "the host name does not resolve; correct DNS or the hosts file, or use an IP address",
    no_response:
      path === "gossip_udp"
        ? "no response, as over TCP; give all nodes the same cluster.encryption_keys and cluster.label"
        : `connected, but no response; check what listens on ${port}${name === "gossip" ? ", cluster.encryption_keys and cluster.label" : ""}`,
    other_node: "another node responds there; set advertise_host to an address of the right host",
    tls: 'the TLS handshake failed; see the tls line of "gitaly status" on both nodes',
    tls_expired: "its certificate or that of its CA has expired; renew it",
    tls_not_yet_valid: "its certificate is not valid yet; synchronize the clocks",
    tls_unknown_ca: "its certificate is from an unknown CA; add that CA to the caller's tls.ca_path",
    tls_wrong_name: "its certificate does not cover that host; set advertise_host to a name in the certificate",
    tls_client_certificate: "it refuses the caller's certificate, which must be valid for clients and from a CA in tls.client_ca_path",
    token: "the token is refused; give all nodes the same auth.token, and synchronize their clocks",
  };
  return `${address} (${name}, ${protocol}): ${texts[cause]}`;
}

/** Describes a path from this node to `peer` that does not work. */
export function explainOutbound(peer: Endpoints, failure: PathFailure): string {
  return `cannot reach ${peer.name} at ${explainCause(addressText(peer, failure.path), failure)}`;
}

/** Describes a path from the peer named `peer` to this node that does not work. */
export function explainInbound(peer: string, own: Endpoints, failure: PathFailure): string {
  return `${peer} cannot reach this node at ${explainCause(addressText(own, failure.path), failure)}`;
}
