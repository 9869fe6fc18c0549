import {
  type Clock,
  CodedError,
  createNetworkFilter,
  ipToBytes,
  neverAborted,
  type Random,
  systemClock,
  systemRandom,
} from "../base/index.ts";
import { type Logger, type Metrics, noMetrics, silentLogger } from "../observability/index.ts";
import { bytesToIp, checkPort } from "./address.ts";
import { checkBytes, typeName } from "./check-bytes.ts";
import { checkTuning } from "./check-tuning.ts";
import { type ClusterGuard, openClusterGuard } from "./cluster-guard.ts";
import type { Envelope } from "./codec/envelope.ts";
import { maxLabelBytes } from "./codec/label.ts";
import { GossipMember } from "./gossip-member.ts";
import type { MemberHooks } from "./hooks.ts";
import { createKeyRing } from "./key-ring.ts";
import type { LocalMember } from "./member.ts";
import { type MemberOptions, tuningOf } from "./options.ts";
import type { TransportFactory } from "./transport.ts";
import { bindUdpTcp } from "./udp-tcp-transport.ts";
import { versionVector } from "./versions.ts";
import { checkMeta, checkName } from "./wire-checks.ts";

type OptionOf<T> = { [K in keyof MemberOptions]-?: NonNullable<MemberOptions[K]> extends T ? K : never }[keyof MemberOptions];

const strings: readonly OptionOf<string>[] = ["name", "bindHost", "advertiseHost", "label", "preset"];
const booleans: readonly OptionOf<boolean>[] = [
  ...(["streamProbes", "crashProof", "compress"] as const),
  ...(["acceptUnlabelled", "verifyIncoming", "verifyOutgoing"] as const),
];

/** Collaborators of a member. Each is optional. */
export interface MemberDeps {
  /** Default: the system clock. */
  readonly clock?: Clock | undefined;
  /** Default: the random source of the system. */
  readonly random?: Random | undefined;
  /** Default: silent. */
  readonly logger?: Logger | undefined;
  /** Default: no metrics. */
  readonly metrics?: Metrics | undefined;
  /** Default: UDP and TCP sockets of this host. */
  readonly transport?: TransportFactory | undefined;
  /** Default: accepts every node. */
  readonly guard?: ClusterGuard | undefined;
  /** Default: none. */
  readonly hooks?: MemberHooks | undefined;
}

/**
 * Binds the listeners and starts a member. It is the only member of its cluster until it joins a peer or a peer joins it.
 *
 * Errors: `invalid_argument`, `limit_exceeded`, and the error of the platform if the address cannot be bound.
 */
export async function createMember(options: MemberOptions, deps: MemberDeps = {}): Promise<LocalMember> {
  checkOptionTypes(options);
  const meta = Uint8Array.from(options.meta ?? []);
  checkName(options.name);
  checkMeta(meta);
  const envelope = envelopeOf(options);
  const versions = versionVector(options.protocolVersion ?? 2, options.delegateVersions ?? [0, 0, 0]);
  const tuning = tuningOf(options);
  checkTuning(tuning);
  const isAllowed = options.allowedNetworks ? createNetworkFilter(options.allowedNetworks) : () => true;
  const {
    clock = systemClock,
    random = systemRandom,
    logger = silentLogger,
    metrics = noMetrics,
    guard = openClusterGuard,
    hooks = {},
  } = deps;
  const bind = deps.transport ?? ((address) => bindUdpTcp(address, { clock }));
  const transport = await bind({ host: options.bindHost, port: options.bindPort });
  try {
    const [host] = options.advertiseHost ? await transport.resolve(options.advertiseHost, neverAborted) : [transport.advertiseHost];
    const address = host === undefined ? undefined : ipToBytes(host);
    if (!address)
      throw new CodedError("invalid_argument", "the advertised gossip host does not resolve to an IP address", {
        host: options.advertiseHost,
      });
    if (!isAllowed(bytesToIp(address) ?? "")) {
      throw new CodedError("invalid_argument", "the advertised gossip host is outside of the allowed networks", { host });
    }
    const port = options.advertisePort ?? transport.address.port;
    checkPort({ host: bytesToIp(address) ?? "", port });
    return new GossipMember(
      { name: options.name, address, port, meta, envelope, versions, tuning },
      { clock, random, logger, metrics, transport, guard, hooks, isAllowed },
    );
  } catch (error) {
    await transport.close();
    throw error;
  }
}

function envelopeOf(options: MemberOptions): Envelope {
  const { label = "", encryptionKeys, verifyIncoming, verifyOutgoing, acceptUnlabelled, protocolVersion } = options;
  if (Buffer.byteLength(label) > maxLabelBytes) throw new CodedError("invalid_argument", "a gossip label is longer than 255 bytes");
  if (options.keyRing && encryptionKeys) throw new CodedError("invalid_argument", "keyRing and encryptionKeys exclude each other");
  const ring = options.keyRing ?? createKeyRing(encryptionKeys);
  return {
    label,
    verifyIncoming,
    verifyOutgoing,
    acceptUnlabelled,
    encryptionFormat: protocolVersion === 1 ? 0 : 1,
    get keys() {
      return ring.list();
    },
  };
}

/** Errors: `invalid_argument` for an option of another type than it is declared with, which callers in plain JavaScript can pass. */
function checkOptionTypes(options: MemberOptions): void {
  for (const option of strings) checkType(options, option, "string");
  for (const option of booleans) checkType(options, option, "boolean");
  if (options.meta !== undefined) checkBytes("meta", options.meta);
  const { bindPort } = options;
  if (Number.isInteger(bindPort) && bindPort >= 0 && bindPort <= 65_535) return;
  throw new CodedError("invalid_argument", "bindPort must be a whole number from 0 to 65535", { bindPort });
}

function checkType(options: MemberOptions, option: keyof MemberOptions, wanted: "string" | "boolean"): void {
  const value: unknown = options[option];
  if (value === undefined || typeof value === wanted) return;
  throw new CodedError("invalid_argument", "a gossip option has the wrong type", { option, wanted, given: typeName(value) });
}
