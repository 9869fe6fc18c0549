import { resolve } from "node:path";
import { configFileVariable, errnoOf, shellQuote } from "../../base/index.ts";
import { configInput } from "../config-options.ts";
import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatPairs, plain } from "../output.ts";
import { userPath } from "../user-files.ts";

/** Writes a configuration file for every host of a new cluster. */
export async function runConfigInit(
  file: string | undefined,
  options: Readonly<Record<string, unknown>>,
  context: CliContext,
): Promise<number> {
  const { deps, io } = context;
  const path = resolve(io.cwd, userPath(file ?? (io.env[configFileVariable] || "gitaly.toml"), io));
  const text = deps.initialConfig(configInput(options, context), deps.random);
  try {
    io.createPrivateFile(path, text);
  } catch (error) {
    if (errnoOf(error) !== "EEXIST") throw new UsageError(`cannot write ${plain(path)}: ${errnoOf(error) ?? "unwritable"}`);
    throw new UsageError(`${plain(path)} exists and was left as it is`, "copy that file to further hosts, or name another file");
  }
  io.stdout(`wrote ${plain(path)}; it contains new secrets, and only you can read it\n\n`);
  io.stdout(
    formatPairs([
      ["on every host", `copy the file there, then: export ${configFileVariable}=${shellQuote(path)}`],
      ["on the first host", "gitaly serve"],
      ["on each other host", "gitaly serve --join-addr http://FIRST-HOST"],
      ["between the hosts", "allow TCP ports 8075, 8076 and 7946, and UDP port 7946"],
    ]),
  );
  return 0;
}
