import type { CliContext } from "../context.ts";
import { formatJson } from "../output.ts";
import { runUntilStopped } from "../run-until-stopped.ts";
import { storeUrl } from "./copy.ts";

/** Options of `store activate`. */
export interface ActivateOptions {
  readonly json?: boolean;
}

const messages = {
  move_undone:
    "the move is undone, and nodes write to this store again; it lacks what was written to the new store, so stop the nodes there, " +
    "remove the file moved-from from every node's data directory, and run gitaly catalog rebuild; a backup that has those writes needs a new target",
  copy_served: "nodes may serve this copy; gitaly store copy can no longer update it",
  unchanged: "nodes may serve this store already; nothing was changed",
  interrupted: "interrupted; run it again",
} as const;

/** Undoes the move of a store, or ends a copy's use as a backup. Returns 1 if it was stopped early. */
export async function runStoreActivate(store: string, { json }: ActivateOptions, context: CliContext): Promise<number> {
  const url = storeUrl("STORE", store, context);
  const result = (await runUntilStopped(context, (_progress, signal) => context.deps.activateStore(url, signal))) ?? "interrupted";
  context.io.stdout(json ? formatJson({ result }) : `${messages[result]}\n`);
  return result === "interrupted" ? 1 : 0;
}
