import type { Command } from "commander";
import { addAddrOptions } from "../addr-options.ts";

/** The options of every command about repositories. */
export function addRepoOptions(command: Command): Command {
  return addAddrOptions(command).option("--storage <name>", "storage name, if the node has several (default: its first)");
}
