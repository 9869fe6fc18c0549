// The exported form of a type whose values programs also build, in test doubles for example. What `createServer` returns has every member.
import type { AddedLater } from "../base/index.ts";
import type { GitalyServer as FullServer } from "./gitaly-server.ts";

type Info = FullServer["info"];
type FirstInfo = Pick<Info, "node" | "pid" | "version" | "dataDir" | "grpc" | "http" | "gossip" | "clusterId">;

/** A running node. The members that are optional here are always there, with exact types, in the result of `createServer`. */
export interface GitalyServer extends Pick<FullServer, "whenReady" | "waitingFor" | "drain" | "destroy" | "closed">, AsyncDisposable {
  readonly info: FirstInfo &
    Partial<Omit<Info, keyof FirstInfo | "storages" | "processes">> & { readonly storages?: AddedLater; readonly processes?: AddedLater };
  readonly reopenLogs?: AddedLater;
}
