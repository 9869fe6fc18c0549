import { join } from "node:path";
import { CodedError, readFileIfExists, writeFileAtomic } from "../../base/index.ts";

const legal = /^[A-Za-z0-9._:-]{1,128}$/;

const fileOf = (dataDir: string) => join(dataDir, "node-name");

/** A node's name, and whether this start derived it from the gRPC port. */
export interface ChosenName {
  readonly name: string;
  readonly isGenerated: boolean;
}

/** The configured name, else the one in the data directory, else `HOSTNAME:PORT`, without the port where gRPC has none. Errors: `bad_config` for a name with other characters. */
export function chooseNodeName(options: {
  given: string | undefined;
  dataDir: string;
  hostname: string;
  grpcPort: number | undefined;
}): ChosenName {
  const persisted = readFileIfExists(fileOf(options.dataDir))?.trim();
  // A host name may hold characters that a node name may not.
  const host = options.hostname.replace(/[^A-Za-z0-9._-]/g, "-").slice(0, 120) || "node";
  const generated = options.grpcPort === undefined ? host : `${host}:${options.grpcPort}`;
  const name = options.given ?? persisted ?? generated;
  if (!legal.test(name)) throw new CodedError("bad_config", "a node name is 1 to 128 of A-Z a-z 0-9 . _ : -", { name });
  return { name, isGenerated: options.given === undefined && persisted === undefined };
}

/** Writes the name to the data directory for later starts, because the name decides which repositories the node owns. */
export function persistNodeName(dataDir: string, name: string): void {
  if (readFileIfExists(fileOf(dataDir))?.trim() !== name) writeFileAtomic(fileOf(dataDir), `${name}\n`);
}
