import type { Command } from "commander";
import { addAddrOptions } from "../addr-options.ts";
import { collect } from "../config-options.ts";
import type { Submit } from "../context.ts";
import { type PreviewOptions, runPreview } from "./handler.ts";

/** `gitaly preview` */
export function addPreviewCommand(parent: Command, submit: Submit): void {
  addAddrOptions(parent.command("preview"))
    .description("Show which repositories would move if nodes were added, removed or reweighted; changes nothing")
    .option("--add <name[=weight][@zone]>", "a node to add (default weight: 1); repeatable", collect)
    .option("--remove <name>", "a node to remove; repeatable", collect)
    .option("--weight <name=weight>", "a new weight for a node; repeatable", collect)
    .option("--all", "list every repository that would move, not only the largest")
    .action((options: PreviewOptions) => submit((context) => runPreview(options, context)));
}
