import { configFileVariable, defaultGrpcPort } from "../../base/index.ts";
import type { CliConfig, CliIo, CliServer } from "../context.ts";
import { formatPairs, plain } from "../output.ts";

/** Describes how to use a node that is ready. */
export function readyBanner(info: CliServer["info"], { advertiseHost, auth }: CliConfig, env: CliIo["env"]): string {
  const hasScheme = /^(unix|grpcs):/.test(info.grpc);
  // Others reach a node with TLS by its advertised name. These commands are for its own machine.
  const grpcHost = info.grpcs === undefined ? advertiseHost : undefined;
  const grpc = hasScheme ? info.grpc : `http://${reachable(info.grpc, grpcHost)}`;
  const plainHttp = reachable(info.http, info.https === undefined ? advertiseHost : undefined);
  // With TLS, a password must not cross the network in plaintext.
  const http = info.https === undefined || isOnLoopback(plainHttp) ? `http://${plainHttp}` : `https://${info.https}`;
  const addr = !hasScheme && portOf(info.grpc) === String(defaultGrpcPort) && grpcHost === undefined ? "" : ` --addr ${grpc}`;
  const findsToken = auth.token === undefined || Boolean(env[configFileVariable] || env["GITALY_AUTH_TOKEN"]);
  const token = findsToken ? "" : " --token-file FILE";
  const joinAddr = info.grpcs === undefined ? grpc : `https://${info.grpcs}`;
  const problems = info.membershipProblems ?? [];
  const standalone = info.storages.length > 0;
  return [
    `gitaly ${plain(info.version)}: node ${plain(info.node)} is ready${problems.length === 0 ? "" : ", but its membership has problems"}\n`,
    ...problems.map((problem) => `WARNING: ${plain(problem)}\n`),
    "\n",
    formatPairs([
      ["data dir", info.dataDir],
      ["gRPC", info.grpc],
      ...(info.grpcs === undefined ? [] : [["gRPC over TLS", info.grpcs] as const]),
      ["HTTP", info.http],
      ...(info.https === undefined ? [] : [["HTTPS", info.https] as const]),
      ...(standalone
        ? info.storages.map(({ name, path }): [string, string] => [`storage ${name}`, path])
        : [["gossip", info.gossip] as const]),
      ...info.processes.map(
        ({ grpc, grpcs = grpc, http, https = http, gossip }, i) =>
          [`process ${i + 2}`, `gRPC ${grpcs}, HTTP ${https}, gossip ${gossip}`] as const,
      ),
    ]),
    "\n",
    formatPairs([
      ["create a repository", `npx gitaly repo create demo/app.git${addr}${token}`],
      ["push to it", `git push ${http}/demo/app.git main`],
      ["see it", `${http}/ in a browser`],
      ...(standalone ? [] : joinLines(`npx gitaly serve --join-addr ${joinAddr}${token}`, info.gossip)),
      ["stop", "Ctrl-C, or SIGTERM; a second one stops at once"],
    ]),
  ].join("");
}

/** How to add a node. Other hosts cannot join one that gossips on loopback. */
function joinLines(command: string, gossip: string): readonly (readonly [string, string])[] {
  if (!isOnLoopback(gossip))
    return [
      ["add a node", command],
      ["", "on another host with the same configuration file"],
    ];
  return [
    ["add a node", command],
    ["", "on this machine only; for other hosts, begin with: npx gitaly config init --help"],
  ];
}

/** Returns an address that works on a command line, also for a listener on all interfaces. */
function reachable(address: string, advertiseHost: string | undefined): string {
  const host = address.slice(0, address.lastIndexOf(":"));
  const isWildcard = host === "0.0.0.0" || host === "[::]" || host === "";
  const chosen = advertiseHost ?? (isWildcard ? "127.0.0.1" : host);
  return `${chosen.includes(":") && !chosen.startsWith("[") ? `[${chosen}]` : chosen}:${portOf(address)}`;
}

function isOnLoopback(address: string): boolean {
  return /^(127\.|\[::1\])/.test(address);
}

function portOf(address: string): string {
  return address.slice(address.lastIndexOf(":") + 1);
}
