import { rmSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { readFileIfExists, writeFileAtomic } from "../../base/index.ts";

const port = z.number().int().min(1).max(65535);
const schema = z.object({ grpc: port.optional(), http: port, gossip: port.optional() });

/** The ports of the last start. The node reuses them if they are free, so that its addresses stay the same. */
export type PersistedPorts = z.infer<typeof schema>;

const fileOf = (dataDir: string) => join(dataDir, "ports.json");

/** Undefined if the file is missing or damaged: without it the node takes other ports, which the members learn by gossip. */
export function readPersistedPorts(dataDir: string): PersistedPorts | undefined {
  try {
    return schema.parse(JSON.parse(readFileIfExists(fileOf(dataDir)) ?? "null"));
  } catch {
    return undefined;
  }
}

export function persistPorts(dataDir: string, ports: PersistedPorts): void {
  writeFileAtomic(fileOf(dataDir), `${JSON.stringify(ports)}\n`);
}

/** Forgets the ports of the last start if gRPC had `port`, which another node has now. */
export function forgetPort(dataDir: string, port: number): void {
  if (readPersistedPorts(dataDir)?.grpc === port) rmSync(fileOf(dataDir), { force: true });
}

const hostFileOf = (dataDir: string) => join(dataDir, "advertised-host");

/** The address of this machine that peers reached after the default one failed; undefined if there was none. */
export function readPersistedHost(dataDir: string): string | undefined {
  return readFileIfExists(hostFileOf(dataDir))?.trim();
}

export function persistHost(dataDir: string, host: string | undefined): void {
  writeFileAtomic(hostFileOf(dataDir), `${host ?? ""}\n`);
}
