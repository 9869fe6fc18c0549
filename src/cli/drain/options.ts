import type { Command } from "commander";
import { addAddrOptions } from "../addr-options.ts";
import type { Submit } from "../context.ts";
import type { AddrOptions } from "../with-client.ts";
import { runDrain } from "./handler.ts";

/** `gitaly drain` */
export function addDrainCommand(parent: Command, submit: Submit): void {
  addAddrOptions(parent.command("drain"))
    .description("Stop a node gracefully: hand over its repositories, finish in-flight requests and leave the cluster")
    .action((options: AddrOptions) => submit((context) => runDrain(options, context)));
}
