import type { Command } from "commander";
import { addStoreOptions } from "../config-options.ts";
import type { Submit } from "../context.ts";
import { type RebuildOptions, runCatalogRebuild } from "./rebuild.ts";

/** `gitaly catalog rebuild` */
export function addCatalogCommand(parent: Command, submit: Submit): void {
  const catalog = parent.command("catalog").description("Manage the catalog, the database's list of repositories");
  addStoreOptions(catalog.command("rebuild"))
    .description("Reconcile the catalog with the object store: add, correct and remove rows. Safe while nodes run")
    .option("--dry-run", "show what would be done, and write nothing")
    .option("--take-over", "replace the catalog even if it belongs to another cluster")
    .option("--json", "print JSON")
    .action((options: RebuildOptions) => submit((context) => runCatalogRebuild(options, context)));
}
