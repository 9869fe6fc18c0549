import type { ApiServer, LazyResponse, Response } from "./api-server.ts";

/** One run of stock git. */
export interface GitRun {
  readonly args: readonly string[];
  readonly input?: string | Buffer;
}

/** One request with its arguments. */
export interface Trial {
  send(server: ApiServer): Promise<LazyResponse>;
  /** The same work by stock git. */
  readonly git: readonly GitRun[];
  /** Default: one run after the other. */
  readonly isConcurrent?: boolean;
  /** What these runs print for this response. Absent if their output has another structure; only servers are compared then. */
  readonly asGit?: (response: Response) => string;
  /** The part of a response that two servers must agree on. Default: all of it. */
  readonly compared?: (response: Response) => unknown;
}

/** A line of the table. */
export interface Row {
  readonly name: string;
  /** How many trials count. */
  readonly count: number;
  /** How many trials precede them: a node compiles its code during the first hundreds of requests. Default: as many as count. */
  readonly warmUp?: number;
  /** Draws new arguments. */
  next(): Trial | Promise<Trial>;
}
