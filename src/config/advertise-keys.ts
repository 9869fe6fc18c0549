import { isIP } from "node:net";
import { createNetworkFilter } from "../base/index.ts";
import { key } from "./key-spec.ts";
import { host, httpUrl, integer, list, text } from "./values.ts";

const port = integer(1, 65535);
const unset = "the port that the listener is bound to";

/** The keys for the addresses that a node advertises to peers and clients. */
export const advertiseKeys = {
  advertise_host: key("string", host, "Host in the addresses that the node advertises to other nodes and clients.", undefined, {
    flag: "advertise-host",
    unset: "the host that the listener is bound to; for a wildcard, an address of this machine that peers can reach",
  }),
  advertise_http: key(
    "url",
    httpUrl,
    "Public base URL of the node, which may have a path. Other nodes redirect and relay to it, and behind a proxy it is the base of links, clone URLs and LFS URLs.",
    undefined,
    {
      flag: "advertise-http",
      unset: "derived from the HTTP listener",
    },
  ),
  advertise_grpc_port: key("integer", port, "Advertised gRPC port, behind port mapping. With TLS, that of `tls_listen_addr`.", undefined, {
    unset,
  }),
  advertise_http_port: key("integer", port, "Advertised HTTP port, behind port mapping. With TLS, that of `https_addr`.", undefined, {
    unset,
  }),
  advertise_gossip_port: key("integer", port, "Advertised gossip port, behind port mapping, for both UDP and TCP.", undefined, { unset }),
};

/** A single address becomes a network of that address alone. */
const network = text()
  .transform((value) => (isIP(value) === 0 ? value : `${value}/${isIP(value) === 4 ? 32 : 128}`))
  .refine(isNetwork, 'must be an IP address, or a network like "10.0.0.0/8"');

function isNetwork(value: string): boolean {
  try {
    createNetworkFilter([value]);
    return true;
  } catch {
    return false;
  }
}

/** The keys for reverse proxies in front of the HTTP listener. */
export const proxyKeys = {
  "http.public_url": key(
    "url",
    httpUrl,
    "The address that clients use for all nodes, such as a load balancer's. Commands print it, and LFS over SSH is sent to it. Nodes do not use it among themselves.",
    undefined,
    { unset: "the node's own URL" },
  ),
  "http.trusted_proxies": key(
    "list",
    list(network),
    "IP addresses or networks of reverse proxies. Only their `X-Forwarded-For`, `-Host`, `-Port` and `-Prefix` headers apply.",
    undefined,
    { unset: "none" },
  ),
};
