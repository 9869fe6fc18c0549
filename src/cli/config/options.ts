import type { Command } from "commander";
import { configFileVariable } from "../../base/index.ts";
import { addConfigOptions, collect, withConfigFile } from "../config-options.ts";
import type { Submit } from "../context.ts";
import { runConfigShow, type ShowOptions } from "./handler.ts";
import { runConfigInit } from "./init.ts";

/** `gitaly config init` and `gitaly config show` */
export function addConfigCommand(parent: Command, submit: Submit): void {
  const config = parent.command("config").description("Create or inspect the configuration");
  config
    .command("init")
    .description("Write a configuration file for every host of a new cluster, with open listeners and new secrets")
    .argument("[file]", `the file to create (default: ${configFileVariable}, else gitaly.toml)`)
    .option(
      "--object-storage <url>",
      "an s3://, gs:// or azblob:// URL, or file:///DIR on a shared file system (default: GITALY_OBJECT_STORAGE_URL)",
    )
    .option("--database <url>", "PostgreSQL, the primary first, then replicas (default: GITALY_DATABASE_URL)", collect)
    .action((file: string | undefined, options: Readonly<Record<string, unknown>>) =>
      submit((context) => runConfigInit(file, options, context)),
    );
  addConfigOptions(config.command("show"))
    .description("Print the merged configuration and where each value came from")
    .option("--json", "print JSON")
    .action((file: string | undefined, options: ShowOptions) => submit((context) => runConfigShow(withConfigFile(file, options), context)));
}
