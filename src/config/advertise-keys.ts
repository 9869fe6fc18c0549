import { key } from "./key-spec.ts";
import { host, httpUrl, integer } from "./values.ts";

const port = integer(1, 65535);
const unset = "the port that the listener is bound to";

/** The keys for the addresses that a node advertises to peers and clients. */
export const advertiseKeys = {
  advertise_host: key("string", host, "Host in the addresses that the node advertises to other nodes and clients.", undefined, {
    flag: "advertise-host",
    unset: "the host that the listener is bound to; for a wildcard, an address of this machine that peers can reach",
  }),
  advertise_http: key("url", httpUrl, "URL that git clients are redirected to.", undefined, {
    flag: "advertise-http",
    unset: "derived from the HTTP listener",
  }),
  advertise_grpc_port: key("integer", port, "Advertised gRPC port, behind port mapping. With TLS, that of `tls_listen_addr`.", undefined, {
    unset,
  }),
  advertise_http_port: key("integer", port, "Advertised HTTP port, behind port mapping. With TLS, that of `https_addr`.", undefined, {
    unset,
  }),
  advertise_gossip_port: key("integer", port, "Advertised gossip port, behind port mapping, for both UDP and TCP.", undefined, { unset }),
};
