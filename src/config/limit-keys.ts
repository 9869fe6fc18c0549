import * as z from "zod";
import { hourMs, key } from "./key-spec.ts";
import { duration, flag, integer, text } from "./values.ts";

const rpc = text(255).regex(/^\/[\w.]+\/\w+$/, 'must be the full name of an RPC, like "/gitaly.SmartHTTPService/PostUploadPack"');
const methodOf = (name: string) => name.slice(1);
const count = integer(0, 1_000_000);
const wait = duration(0, 24 * hourMs);
const noAdaptation = z.literal(false, "is not built yet; give a fixed limit");

const concurrency = z
  .strictObject({
    rpc,
    max_concurrency: count.default(0),
    max_per_repo: count.default(0),
    max_queue_size: count.default(0),
    max_queue_wait: wait.default(0),
    adaptive: noAdaptation.optional(),
    // Gitaly also ignores these unless the limit is adaptive.
    initial_limit: count.optional(),
    min_limit: count.optional(),
    max_limit: count.optional(),
  })
  .transform((limit) => ({
    method: methodOf(limit.rpc),
    limit: limit.max_concurrency || limit.max_per_repo,
    maxQueueLength: limit.max_queue_size,
    maxQueueWaitMs: limit.max_queue_wait,
  }));

const rate = z
  .strictObject({ rpc, interval: wait, burst: count })
  .transform(({ rpc: name, interval, burst }) => ({ method: methodOf(name), intervalMs: interval, burst }));

/** The keys of the audit log. */
export const auditKeys = {
  "audit.file": key(
    "path",
    text(),
    "Audit log file, with one JSON line per access decision and per change. Created with mode 0600.",
    undefined,
    {
      unset: "none",
    },
  ),
  "audit.log": key("boolean", flag, "Also writes audit lines to the node's log, at level `info`.", false),
} as const;

/** The keys for concurrency and rate limits, as in Gitaly. */
export const limitKeys = {
  concurrency: key(
    "tables",
    z.array(concurrency, "must be [[concurrency]] tables in the file"),
    "Concurrency limits per RPC and repository: each a table with `rpc`, `max_concurrency` (or `max_per_repo`), `max_queue_size` and `max_queue_wait`. Only in the file.",
    [],
  ),
  rate_limiting: key(
    "tables",
    z.array(rate, "must be [[rate_limiting]] tables in the file"),
    "Rate limits per RPC and repository: each a table with `rpc`, `interval` and `burst`. Only in the file.",
    [],
  ),
  "pack_objects_limiting.max_concurrency": key(
    "integer",
    count,
    "Maximum concurrent fetches per client address, not counting those served from a shared response; 0: no limit.",
    200,
  ),
  "pack_objects_limiting.max_queue_length": key("integer", count, "Maximum queued fetches per client address; 0: the node's own limit.", 0),
  "pack_objects_limiting.max_queue_wait": key("duration", wait, "Maximum time in that queue; `0s`: until the client gives up.", "0s"),
} as const;
