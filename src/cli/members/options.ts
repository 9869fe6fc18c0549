import type { Command } from "commander";
import { addAddrOptions } from "../addr-options.ts";
import type { Submit } from "../context.ts";
import { type MembersOptions, runMembers } from "./handler.ts";

/** `gitaly members` */
export function addMembersCommand(parent: Command, submit: Submit): void {
  addAddrOptions(parent.command("members"))
    .description("List the members of the cluster")
    .option("--watch", "print the list again on every change, until interrupted")
    .action((options: MembersOptions) => submit((context) => runMembers(options, context)));
}
