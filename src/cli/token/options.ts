import type { Command } from "commander";
import { addAddrOptions } from "../addr-options.ts";
import type { Submit } from "../context.ts";
import type { AddrOptions } from "../with-client.ts";
import { type CreateTokenOptions, runTokenCreate } from "./create.ts";
import { runTokenRevoke } from "./revoke.ts";

/** `gitaly token …` */
export function addTokenCommand(parent: Command, submit: Submit): void {
  const token = parent.command("token").description("Manage repository tokens");
  addAddrOptions(token.command("create"))
    .description("Print a token for one repository, to use as the HTTP password with any user name")
    .argument("<repo>", "path of the repository")
    .option("--write", "allow pushes as well")
    .option("--expires <time>", "lifetime, for example 8h or 90d", "1h")
    .action((path: string, options: CreateTokenOptions) => submit((context) => runTokenCreate(path, options, context)));
  addAddrOptions(token.command("revoke"))
    .description("Make all nodes refuse one token")
    .argument("[token]", "the token (default: read from standard input, which keeps it out of the shell's history)")
    .action((given: string | undefined, options: AddrOptions) => submit((context) => runTokenRevoke(given, options, context)));
}
