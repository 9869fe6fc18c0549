import type { Command } from "commander";
import type { Submit } from "../context.ts";
import { type ActivateOptions, runStoreActivate } from "./activate.ts";
import { type CopyOptions, runStoreCopy } from "./copy.ts";

/** `gitaly store copy` and `gitaly store activate` */
export function addStoreCommand(parent: Command, submit: Submit): void {
  const store = parent.command("store").description("Back up, restore and move the object store");
  store
    .command("copy")
    .description("Copy a store, or update an earlier copy. Nodes may serve FROM meanwhile, but not TO")
    .argument("<FROM>", "the source: a URL as in object_storage.url, a directory's path, or env:VARIABLE for a URL with credentials")
    .argument("<TO>", "the target, in the same form: empty, or an earlier copy that no client has written to")
    .option("--move", "then mark FROM as moved, so that nodes stop writing to it, and copy their last writes")
    .option("--json", "print JSON")
    .action((from: string, to: string, options: CopyOptions) => submit((context) => runStoreCopy(from, to, options, context)));
  store
    .command("activate")
    .description("Let nodes serve a store that they refuse: undo its move, or end a copy's use as a backup")
    .argument("<STORE>", "a URL, a directory's path, or env:VARIABLE")
    .option("--json", "print JSON")
    .action((url: string, options: ActivateOptions) => submit((context) => runStoreActivate(url, options, context)));
}
