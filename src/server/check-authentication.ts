import { hostPort } from "../base/index.ts";
import { type Config, isLoopback } from "../config/index.ts";
import type { NodeCheck } from "../grpc/services/index.ts";

/** A listener beyond loopback that asks for no credential. */
interface ExposedListener {
  /** Its protocol and address. */
  readonly text: string;
  /** Whether it would ask for one without `auth.transitioning`. */
  readonly isSuspended: boolean;
}

/**
 * Whether authentication is as the operator means it to stay, for `status` and `check`. It fails while `auth.transitioning` opens a
 * listener beyond loopback. Listeners that are open on purpose, and a rotation, are notes. Empty if there is nothing to say.
 */
export function checkAuthentication(config: Config): readonly NodeCheck[] {
  const { token, secondToken, transitioning } = config.auth;
  const exposed = exposedListeners(config);
  const listed = (isSuspended: boolean) => exposed.flatMap((one) => (one.isSuspended === isSuspended ? [one.text] : [])).join(", ");
  const [suspended, insecure] = [listed(true), listed(false)];
  const findings = [
    suspended && `auth.transitioning admits anyone to ${suspended}; turn it off, and rotate the token with auth.second_token instead`,
    !suspended && transitioning && token !== undefined && "auth.token is not enforced while auth.transitioning is on",
    insecure && `--insecure admits anyone to ${insecure}`,
    secondToken !== undefined &&
      "token rotation in progress; remove auth.second_token once it is the old token and gitaly_second_token_requests_total has stopped rising",
    (config.gitlab?.secondSecret ?? config.gitlab?.secondSecretFile) !== undefined &&
      "rotation of GitLab's secret in progress; remove the second one once GitLab has the first",
  ];
  const message = findings.filter(Boolean).join(" | ");
  if (message === "") return [];
  return [{ name: "authentication", message, ...(suspended ? { ok: false } : { ok: true, note: true }) }];
}

function exposedListeners(config: Config): readonly ExposedListener[] {
  const { auth, tls, httpAccess, cluster, storages } = config;
  const hasToken = auth.token !== undefined;
  const isGrpcOpen = !hasToken || auth.transitioning;
  const isHttpOpen = httpAccess.auth === undefined;
  const isHttpSuspended = auth.transitioning && httpAccess.isSuspended === true;
  const isGossipOpen = storages.length === 0 && (cluster.encryptionKeys.length === 0 || cluster.encryption !== "required");
  return [
    { name: "gRPC", address: config.grpc, isOpen: isGrpcOpen, isSuspended: hasToken },
    { name: "gRPC over TLS", address: config.grpcOverTls, isOpen: isGrpcOpen && tls.clientCaPath === undefined, isSuspended: hasToken },
    { name: "HTTP", address: config.http, isOpen: isHttpOpen, isSuspended: isHttpSuspended },
    { name: "HTTPS", address: config.https, isOpen: isHttpOpen, isSuspended: isHttpSuspended },
    { name: "gossip", address: config.gossip, isOpen: isGossipOpen, isSuspended: false },
  ].flatMap(({ name, address, isOpen, isSuspended }) =>
    isOpen && address && !isLoopback(address.host) ? [{ text: `${name} on ${hostPort(address.host, address.port)}`, isSuspended }] : [],
  );
}
