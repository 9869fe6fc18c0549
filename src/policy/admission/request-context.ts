import type { Caller } from "../../base/index.ts";

/** What the code that serves a request knows about it, whichever entry point it came through. */
export interface RequestContext {
  readonly caller: Caller;
  /** Aborts when the client cancels or disconnects, a deadline passes, or the node stops. */
  readonly signal: AbortSignal;
  /** The greatest age of data that the caller accepts; undefined if it sets none. */
  readonly maxStalenessMs: number | undefined;
  /** Reports the version that the request reads, for the audit log and to mark a stale response. */
  readonly onOpen: (version: { readonly repoId?: string; readonly staleMs?: number | undefined }) => void;
  /** Reports that the opened repository is not the one that the caller's token is for. */
  readonly onDenied: (error: unknown) => void;
}
