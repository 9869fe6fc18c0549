// The exported forms of types whose values programs also build, in test doubles for example. What the library returns has every field.
import type { AddedLater } from "../base/index.ts";
import type { QueryResult as FullResult, QueryObject } from "./hosts/query.ts";

/** Result of a statement. */
export interface QueryResult<R = Record<string, unknown>> extends Pick<FullResult<R>, "rows" | "rowCount" | "command"> {
  /** The columns, as `ResultField[]`. Every result that the library returns has them. */
  readonly fields?: AddedLater;
}

/** Argument of a transaction's function. */
export interface TransactionHandle {
  query<R = Record<string, unknown>>(
    query: string | QueryObject,
    values?: readonly unknown[],
    options?: { signal?: AbortSignal },
  ): Promise<QueryResult<R>>;
}
