import type { Stats } from "node:fs";
import { stat } from "node:fs/promises";
import { CodedError, errnoOf } from "../base/index.ts";

/** Whether `error` or one of its causes says that the cache's disk is full, or the quota of this user. */
export function isDiskFull(error: unknown): boolean {
  const errnos = errnosOf(error);
  return errnos.has("ENOSPC") || errnos.has("EDQUOT");
}

/** The error that callers get when the cache's disk is full. */
export function diskFull(fields: { readonly neededBytes?: number }, cause?: unknown): CodedError {
  return new CodedError("limit_exceeded", "no disk space left for the cache", fields, { cause, retryAfterMs: 10_000 });
}

/** The errno of `error` and those of its causes. The storage puts the errno of a local failure in the fields of its error. */
export function errnosOf(error: unknown): ReadonlySet<string> {
  const errnos = new Set<string>();
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    const errno = CodedError.is(cause) ? cause.fields["errno"] : errnoOf(cause);
    if (typeof errno === "string") errnos.add(errno);
  }
  return errnos;
}

/** Undefined if there is no such file. */
export async function statIfExists(path: string): Promise<Stats | undefined> {
  return await stat(path).catch((error: unknown) => {
    if (errnoOf(error) === "ENOENT") return undefined;
    throw error;
  });
}
