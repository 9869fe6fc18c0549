import type { Command } from "commander";
import { configFileVariable } from "../base/index.ts";
import type { CliClientConfig, CliDeps, CliIo } from "./context.ts";

/** Where a node listens unless it is configured otherwise. */
export const defaultAddr = "http://127.0.0.1:8075";

/** The options of every command that calls a node. */
export function addAddrOptions(command: Command): Command {
  return command
    .option("--addr <url>", "node address: http://HOST[:PORT], https://HOST[:PORT] or unix:PATH", defaultAddr)
    .option("--token-file <file>", "file with the cluster's token (default: GITALY_AUTH_TOKEN, else that in GITALY_CONFIG_FILE)")
    .option("--ca-file <file>", "CA bundle that verifies the node's certificate (default: GITALY_TLS_CA_PATH, else the system's)")
    .option("--json", "print JSON");
}

/**
 * Reads the file in `GITALY_CONFIG_FILE` for a command that calls a node, and makes that node the default of `--addr`. Undefined without
 * such a file. Errors: `bad_config`, unless the flags or the environment name both the node and the token.
 */
export function applyConfigFile(command: Command, io: CliIo, load: CliDeps["loadClientConfig"]): CliClientConfig | undefined {
  const addrSource = command.getOptionValueSource("addr");
  if (addrSource === undefined || !io.env[configFileVariable]) return undefined;
  try {
    const config = load(io);
    if (addrSource === "default") command.setOptionValue("addr", config.addr);
    return config;
  } catch (error) {
    const hasToken = command.getOptionValue("tokenFile") !== undefined || Boolean(io.env["GITALY_AUTH_TOKEN"]);
    if (hasToken && addrSource !== "default") return undefined;
    throw error;
  }
}
