import { join } from "node:path";
import type { Config, JoinAddress, ListenAddress } from "../../config/index.ts";
import { defaultLimits } from "../../git/index.ts";

/** Leaves space for the number suffix in a name of at most 128 characters. */
const maxNameLength = 125;

/** The configuration of the first process. The processes share the CPUs and the memory. */
export function firstProcessConfig(config: Config): Config {
  const { storage, git, processes } = config;
  const defaults = defaultLimits(processes);
  return {
    ...config,
    storage: { ...storage, compactions: storage.compactions ?? defaults.compactions },
    git: { ...git, maxChildren: git.maxChildren ?? defaults.maxChildren },
  };
}

/**
 * The configuration of a child process, which joins through the first one: its own subdirectory below the first one's directories, and
 * ports after those of the preceding processes. If one of these is in use, the next free one will do, except for metrics, whose port is
 * configured elsewhere.
 */
export function childProcessConfig(config: Config, number: number, first: { readonly dataDir: string; readonly port: number }): Config {
  const before = number - 1;
  const subdir = join("processes", String(number));
  const { grpc, grpcOverTls, https, prometheus, nodeName, cache } = config;
  return {
    ...firstProcessConfig(config),
    processes: 1,
    readyFile: undefined,
    nodeName: nodeName && `${nodeName.slice(0, maxNameLength)}-${number}`,
    dataDir: join(first.dataDir, subdir),
    grpc: grpc && portAfter(grpc, 2 * before),
    grpcOverTls: grpcOverTls && portAfter(grpcOverTls, 2 * before),
    http: portAfter(config.http, 2 * before),
    https: https && portAfter(https, 2 * before),
    gossip: portAfter(config.gossip, before),
    prometheus: prometheus && { ...portAfter(prometheus, before), explicit: true },
    socketPath: undefined,
    joinAddrs: [firstAddress(config, first.port)],
    cache: { ...cache, dir: cache.dir && join(cache.dir, subdir) },
  };
}

function portAfter({ host, port }: ListenAddress, distance: number): ListenAddress {
  return { host, port: port === 0 ? 0 : Math.min(port + distance, 65_535), explicit: false };
}

/** Where this machine reaches the first process, whatever other machines see. */
function firstAddress({ grpc }: Config, port: number): JoinAddress {
  const bound = grpc?.host ?? "";
  const host = { "": "127.0.0.1", "0.0.0.0": "127.0.0.1", "::": "::1" }[bound] ?? bound;
  return { scheme: "grpc", host, port, text: "the first process" };
}
