import type { Command } from "commander";
import type { Submit } from "../context.ts";
import { type CopyOptions, runStoreCopy } from "./copy.ts";

/** `gitaly store copy` */
export function addStoreCommand(parent: Command, submit: Submit): void {
  const store = parent.command("store").description("Back up, restore and move the object store");
  store
    .command("copy")
    .description("Copy a store, or update an earlier copy. Nodes may serve FROM meanwhile, but not TO")
    .argument("<FROM>", "the source: a URL as in object_storage.url, a directory's path, or env:VARIABLE for a URL with credentials")
    .argument("<TO>", "the target, in the same form: empty, or an earlier copy that no node has served")
    .option("--json", "print JSON")
    .action((from: string, to: string, options: CopyOptions) => submit((context) => runStoreCopy(from, to, options, context)));
}
