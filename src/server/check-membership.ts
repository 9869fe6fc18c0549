import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { CodedError, randomHex } from "../base/index.ts";
import { GitalyClient } from "../client/index.ts";
import {
  type BoundSchemes,
  cannotJoin,
  checkNotOnLoopback,
  clusterIdCodec,
  explainInbound,
  explainOutbound,
  failuresOf,
  hasHadPeers,
  InboundTest,
  isOwnAddress,
  joinProblems,
  joinTargets,
  maxAddressesPerTarget,
  type OwnEndpoints,
  type PeerCredentials,
  type PeerNetwork,
  parsePeerAddress,
  peerCalls,
  peerNetwork,
  type QueryPeersDeps,
  queryAddress,
  reservedPorts,
  resolveTarget,
  setupHint,
  testPaths,
} from "../cluster/index.ts";
import { type Config, defaultDataDir, type JoinAddress, type ListenAddress, localGrpcUrl } from "../config/index.ts";
import { bindUdpTcp, createClusterGuard } from "../gossip/index.ts";
import { type ListenerAddress, NodeTls } from "../network/index.ts";
import { CloseStack } from "./close-stack.ts";
import { type OpenGossipDeps, openGossip } from "./clustered/open-gossip.ts";
import { Advertisement } from "./listeners/advertisement.ts";
import { listenOnFree } from "./listeners/free-port.ts";
import { NodeEndpoints } from "./listeners/node-endpoints.ts";
import { OwnHost } from "./listeners/own-host.ts";

type CheckMembershipDeps = Pick<OpenGossipDeps, "clock" | "random" | "logger" | "metrics">;

/** Stub listeners for a node that is not running, held only for the check. */
interface StubNode {
  readonly own: OwnEndpoints;
  readonly bound: BoundSchemes;
  readonly network: PeerNetwork;
}

/** The result of checking one node behind a join address. */
interface Finding {
  readonly problems: readonly string[];
  readonly note?: string;
}

/**
 * Verifies in both directions that a node with this configuration could join through its join addresses, without joining. If that node
 * runs already, reports its own membership check. Errors: `failed_precondition` with every problem and its remedy.
 */
export async function checkMembership(config: Config, deps: CheckMembershipDeps, signal: AbortSignal): Promise<string> {
  const { clock, random, logger, metrics } = deps;
  const tls = await NodeTls.open(config.tls, deps);
  const credentials = { token: config.auth.token, tls: tls.forCalls };
  const name = `check-${randomHex(random, 8)}`;
  const calls = peerCalls({ ...credentials, self: name, cluster: config.cluster }, deps);
  const targets = joinTargets(config, undefined);
  const closing = new CloseStack(logger);
  try {
    const stub = await openStubNode(
      { config, name, targets, credentials },
      { clock, random, logger, metrics, resolve: calls.resolve, closing },
    ).catch((error: unknown) => {
      if (CodedError.is(error) && "listener" in error.fields) return error;
      throw error;
    });
    if (CodedError.is(stub)) return await queryRunningNode(config, credentials, stub, signal);
    const inbound = new InboundTest({ clock, logger, network: stub.network, own: stub.own });
    const isNew = !hasHadPeers(config.dataDir ?? defaultDataDir(process.env));
    const findings = (
      await Promise.all(targets.map((target) => checkTarget(target, { ...calls, ...stub, inbound, isNew }, signal)))
    ).flat();
    const problems = [...new Set(findings.flatMap((finding) => finding.problems))];
    if (problems.length > 0) throw new CodedError("failed_precondition", joinProblems(problems));
    const { grpcAddress, httpUrl, gossipAddress } = stub.own.current;
    const notes = findings.length === 0 ? ["no other node to join"] : new Set(findings.flatMap(({ note }) => note ?? []));
    const addresses = `advertises gRPC ${grpcAddress}, HTTP ${httpUrl || "on loopback"}, gossip ${gossipAddress}`;
    const hasDefaults = [config.grpc, config.http, config.gossip].some((address) => address?.explicit === false);
    return [...(hasDefaults ? [] : [addresses]), ...notes].join("; ");
  } finally {
    await closing.close();
  }
}

async function openStubNode(
  options: { config: Config; name: string; targets: readonly JoinAddress[]; credentials: PeerCredentials },
  deps: CheckMembershipDeps & Pick<QueryPeersDeps, "resolve"> & { readonly closing: CloseStack },
): Promise<StubNode> {
  const { config, name, targets, credentials } = options;
  const { clock, random, logger, metrics, resolve } = deps;
  const avoidPorts = reservedPorts(config, targets);
  const listen = (listener: string, wanted: ListenAddress) =>
    listenOnFree(listener, stubAddress(wanted), avoidPorts, (host, port) => acceptConnections(host, port, deps.closing));
  const grpc = config.grpc && (await listen("grpc", config.grpc));
  const grpcs = config.grpcOverTls && (await listen("grpcs", config.grpcOverTls));
  const http = await listen("http", config.http);
  const https = config.https && (await listen("https", config.https));
  const advertisement = new Advertisement(config, { grpc, grpcs, http, https }, new OwnHost(undefined));
  // With its own cluster id, the stub never becomes a member.
  const clusterId = randomHex(deps.random, 16);
  const guard = createClusterGuard({ clusterId: () => clusterId, requireId: true }, clusterIdCodec);
  const gossip = await openGossip(
    { name, config, wanted: stubAddress(config.gossip), avoidPorts, meta: new Uint8Array() },
    { clock, random, logger, metrics, resolve, guard, ownHost: advertisement.host, bindGossip: (address) => bindUdpTcp(address, deps) },
  );
  deps.closing.use("gossip", gossip.member, (member) => member.destroy());
  return {
    own: new NodeEndpoints({ ...gossip, name, supportsProbe: false }, advertisement, () => {}),
    bound: { grpc, grpcs, gossip: { host: config.gossip.host, port: gossip.boundPort } },
    network: peerNetwork(credentials, { resolve, ping: (to, ping) => gossip.member.ping(to, ping) }),
  };
}

/** A default address is on loopback, where any port will do, and a node that starts meanwhile should find its port free. */
function stubAddress(configured: ListenAddress): ListenAddress {
  return configured.explicit ? configured : { ...configured, port: 0 };
}

async function acceptConnections(host: string, port: number, closing: CloseStack): Promise<ListenerAddress> {
  const server = createServer((socket) => socket.destroy());
  server.listen({ host, port, exclusive: true });
  await once(server, "listening");
  closing.use("listener", server, (open) => new Promise<void>((resolve) => open.close(() => resolve())));
  const { address, port: boundPort } = server.address() as AddressInfo;
  return { host: address, port: boundPort };
}

async function checkTarget(
  target: JoinAddress,
  deps: QueryPeersDeps & StubNode & { readonly inbound: InboundTest; readonly isNew: boolean },
  signal: AbortSignal,
): Promise<readonly Finding[]> {
  const { own, bound, inbound, isNew } = deps;
  const failed = (error: unknown): Finding => ({ problems: [cannotJoin(target, error) + (isNew ? setupHint(error) : "")] });
  const checkAddress = async (address: Parameters<typeof queryAddress>[1]): Promise<Finding> => {
    const response = await queryAddress(target, address, deps, signal);
    checkNotOnLoopback(response, own);
    const { node, endpoints, via } = response;
    const [{ results }, dialed] = await Promise.all([
      testPaths(endpoints, {}, deps, signal),
      endpoints.supportsProbe ? inbound.run(via, parsePeerAddress(endpoints.gossipAddress).host, signal) : undefined,
    ]);
    const problems = [
      ...failuresOf(dialed ?? {}).map((failure) => explainInbound(node, own.current, failure)),
      ...failuresOf(results).map((failure) => explainOutbound(endpoints, failure)),
    ];
    return { problems, note: dialed ? `${node} and this host reach each other` : `${node} is reachable, but cannot verify the way back` };
  };
  try {
    const others = (await resolveTarget(target, deps, signal)).filter((address) => !isOwnAddress(target, address, bound, own));
    const findings = await Promise.all(others.slice(0, maxAddressesPerTarget).map((address) => checkAddress(address).catch(failed)));
    // A name may have addresses that no node listens on, such as those of another address family.
    const responded = findings.filter(({ note }) => note !== undefined);
    return responded.length > 0 ? responded : findings;
  } catch (error) {
    return [failed(error)];
  }
}

/** `portInUse` is the error for a configured port that is in use, perhaps by the node itself. */
async function queryRunningNode(
  config: Config,
  { token, tls }: PeerCredentials,
  portInUse: CodedError,
  signal: AbortSignal,
): Promise<string> {
  await using client = new GitalyClient({ addresses: localGrpcUrl(config), tls, ...(token === undefined ? {} : { token }) });
  const { node, checks } = await client.cluster.status({}, { signal }).catch(() => {
    throw new CodedError(
      "failed_precondition",
      `${String(portInUse.fields["address"])} is in use, but not by a node with this configuration`,
    );
  });
  const { ok = true, message = "it has an older version, so its ports were not tested" } =
    checks.find(({ name }) => name === "membership" || name === "start") ?? {};
  const text = `the node ${node} runs${message === "" ? " and reaches its peers" : `: ${message}`}`;
  if (!ok) throw new CodedError("failed_precondition", text);
  return text;
}
