import type { Command } from "commander";
import { addAddrOptions } from "../addr-options.ts";
import type { Submit } from "../context.ts";
import { runSshShell, type SshShellOptions } from "./handler.ts";

/** `gitaly ssh-shell` */
export function addSshShellCommand(parent: Command, submit: Submit): void {
  addAddrOptions(parent.command("ssh-shell"))
    .description("Serve git over SSH, as the forced command of an OpenSSH key")
    .requiredOption("--user <name>", "the key's user, whose read and write access the node checks")
    .action((options: SshShellOptions) => submit((context) => runSshShell(options, context)));
}
