import type { Command } from "commander";
import { configFileVariable } from "../base/index.ts";
import type { CliConfigInput, CliContext, Flags } from "./context.ts";
import { UsageError } from "./errors.ts";

/** Collects the values of a repeatable option. */
export function collect(value: string, previous: readonly string[] | undefined): readonly string[] {
  return [...(previous ?? []), value];
}

/** Adds the flags that set the configuration. The first argument of the action is the configuration file. */
export function addConfigOptions(command: Command): Command {
  return command
    .argument("[file]", "configuration file (TOML), the same as --config FILE")
    .option("--config <file>", `configuration file (TOML) (default: ${configFileVariable})`)
    .option("--join-addr <url>", "a member to join through, HOST[:PORT] or https://HOST[:PORT]; repeatable", collect)
    .option("--node-name <name>", "name of the node in the cluster (default: hostname:port)")
    .option("--data-dir <dir>", "data directory (default: ~/.local/share/gitaly)")
    .option("--listen-addr <host:port>", "gRPC listen address (default: 127.0.0.1:8075)")
    .option("--tls-listen-addr <host:port>", "gRPC listen address with TLS (default: disabled)")
    .option("--http-addr <host:port>", "HTTP listen address (default: 127.0.0.1:8076)")
    .option("--https-addr <host:port>", "HTTPS listen address (default: disabled)")
    .option("--gossip-addr <host:port>", "gossip listen address (default: 127.0.0.1:7946)")
    .option("--advertise-host <host>", "host that the node advertises to peers and clients")
    .option("--advertise-http <url>", "URL that git clients are redirected to")
    .option("--object-storage <url>", "/DIR, or a file://, s3://, gs:// or azblob:// URL (default: embedded)")
    .option("--database <url>", "PostgreSQL, the primary first, then replicas (default: embedded)", collect)
    .option("--token-file <file>", "file with the gRPC authentication token")
    .option("--ca-file <file>", "CA bundle that verifies other nodes' certificates (default: the system's)")
    .option("--ready-file <file>", "file that is written once the node is ready")
    .option("--processes <count>", "number of node processes on this machine, to use more CPU cores (default: 1)")
    .option("--insecure", "allow unauthenticated listeners on non-loopback addresses");
}

/** Adds the flags that name the database, for commands that need nothing else. */
export function addDatabaseOptions(command: Command): Command {
  return command
    .option("--config <file>", "configuration file (TOML), for its [database]")
    .option("--database <url>", "PostgreSQL, the primary first, then replicas; roles are detected once the servers respond", collect);
}

/** Adds the flags that name the object store and the database, for commands that work without a node. */
export function addStoreOptions(command: Command): Command {
  return command
    .option("--config <file>", "configuration file (TOML), for its [object_storage] and [database]")
    .option("--data-dir <dir>", "data directory of a node with an embedded store or database (default: ~/.local/share/gitaly)")
    .option("--object-storage <url>", "/DIR, or a file://, s3://, gs:// or azblob:// URL (default: embedded)")
    .option("--database <url>", "PostgreSQL, the primary first, then replicas (default: embedded)", collect);
}

/** Adds a configuration file that was given without `--config`, as the scripts that start Gitaly do. Errors: {@link UsageError}. */
export function withConfigFile<T extends Readonly<Record<string, unknown>>>(file: string | undefined, options: T): T {
  if (file === undefined) return options;
  if (options["config"] !== undefined) throw new UsageError("the configuration file is named twice", "give FILE or --config FILE");
  return { ...options, config: file };
}

/** The sources of the configuration for the parsed options. */
export function configInput(options: Readonly<Record<string, unknown>>, { io }: CliContext): CliConfigInput {
  const flags = Object.entries(options).map(([name, value]) => [name.replace(/[A-Z]/g, (char) => `-${char.toLowerCase()}`), value]);
  return { flags: Object.fromEntries(flags) as Flags, env: io.env, readFile: io.readFile, cwd: io.cwd };
}
