import { abortable, type Clock, CodedError, startDeadline } from "../../base/index.ts";
import { tlsFailureOf } from "../../network/index.ts";
import type { ProbeRequest } from "../../proto/gen/gitaly_gossip/v1/ProbeRequest.ts";
import type { ProbeResponse__Output } from "../../proto/gen/gitaly_gossip/v1/ProbeResponse.ts";
import { isAuthError } from "../peer-client.ts";
import { addressOf, type Cause, type Endpoints, type Path, type PathResults, paths, pathTimeoutMs } from "./paths.ts";
import type { PeerNetwork } from "./peer-network.ts";

export interface TestPathsDeps {
  readonly clock: Clock;
  readonly network: PeerNetwork;
}

export interface TestedPaths {
  readonly results: PathResults;
  /** The node's response to `Probe`; undefined without one. */
  readonly report: ProbeResponse__Output | undefined;
}

/** A request that takes longer is accompanied by a bare connection attempt, which tells a blocked port from a slow process. */
const slowRequestMs = 1000;
/** A process that responds within this time is not overloaded. A timer that is later than this shows that this process stalled. */
const promptMs = 500;

/** Sends a request. Undefined if there is no response that says anything about the path. */
type Request = (address: { readonly host: string; readonly port: number }, signal: AbortSignal) => Promise<"ok" | Cause | undefined>;

/**
 * Tests every path to a node, in parallel. Overload is no failure: the kernel accepts connections for a busy process, and a missing
 * response counts only if the process responded promptly on another path. Rejects only if `signal` aborts.
 */
export async function testPaths(peer: Endpoints, probe: ProbeRequest, deps: TestPathsDeps, signal: AbortSignal): Promise<TestedPaths> {
  const { clock, network } = deps;
  const startedMs = clock.monotonic();
  using deadline = startDeadline(clock, pathTimeoutMs, signal);
  let report: ProbeResponse__Output | undefined;
  let isResponsive = false;
  const responded = () => {
    isResponsive ||= clock.monotonic() - startedMs < promptMs;
    return "ok" as const;
  };
  const ping =
    (reliable: boolean): Request =>
    async (to, signal) =>
      (await network.ping(to, { name: peer.name, reliable, signal })) ? responded() : undefined;
  const callProbe: Request = async (to, signal) => {
    const response = await network.probe({ ...to, tls: peer.grpcTls }, probe, signal);
    if (response.node !== peer.name) return "other_node";
    report = response;
    return responded();
  };
  const tests: Record<Path, Request> = {
    grpc: peer.supportsProbe ? overTcp(callProbe, deps) : (to, signal) => network.connect(to.host, to.port, signal),
    http: (to, signal) => network.connect(to.host, to.port, signal),
    gossip_tcp: overTcp(ping(true), deps),
    gossip_udp: async (to, signal) => (await ping(false)(to, signal).catch(() => undefined)) ?? "timeout",
  };
  const outcomes = await Promise.all(paths.map((path) => testPath(peer, path, tests[path], network, deadline.signal)));
  signal.throwIfAborted();

  const hasStalled = clock.monotonic() - startedMs > pathTimeoutMs + promptMs;
  // Overload does not explain a lost datagram if the same address accepts no connection either.
  const gossipTcp = outcomes[paths.indexOf("gossip_tcp")];
  const acceptsConnections = gossipTcp === "ok" || gossipTcp === "no_response";
  const results: PathResults = {};
  for (const [index, path] of paths.entries()) {
    const result = outcomes[index];
    const isSilence = result === "no_response" || (result === "timeout" && path === "gossip_udp" && acceptsConnections);
    const provesNothing = (hasStalled && result !== "ok") || (isSilence && !isResponsive);
    if (result !== undefined && !provesNothing) results[path] = result;
  }
  return { results, report };
}

async function testPath(peer: Endpoints, path: Path, test: Request, network: PeerNetwork, signal: AbortSignal): ReturnType<Request> {
  const address = addressOf(peer, path);
  if (!address) return undefined;
  const resolved = await abortable(network.resolve(address.host), signal).catch(() => []);
  return resolved.length === 0 ? "dns" : await test(address, signal);
}

/** Adds the reason to a request over TCP that gets no response. */
function overTcp(request: Request, { clock, network }: TestPathsDeps): Request {
  return async (to, signal) => {
    const response = request(to, signal).catch(outcomeOfError);
    using slowDeadline = startDeadline(clock, slowRequestMs, signal);
    const early = await abortable(response, slowDeadline.signal).catch(() => undefined);
    if (early !== undefined) return early;
    const connected = await network.connect(to.host, to.port, signal);
    return (await response) ?? (connected === "ok" ? "no_response" : connected);
  };
}

function outcomeOfError(error: unknown): "ok" | Cause | undefined {
  if (isAuthError(error)) return "token";
  // A node has sent this error, for example because it is overloaded, so the path works.
  if (CodedError.is(error) && "node" in error.fields) return "ok";
  if (!CodedError.is(error) || !("tls" in error.fields)) return undefined;
  const failure = tlsFailureOf(error.fields["tls"]);
  return failure === undefined ? "tls" : `tls_${failure}`;
}
