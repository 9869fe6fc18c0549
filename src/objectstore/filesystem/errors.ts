import { CodedError, errnoOf } from "../../base/index.ts";

export function ignoreMissing(error: unknown): undefined {
  if (errnoOf(error) === "ENOENT" || errnoOf(error) === "ENOTDIR") return undefined;
  throw error;
}

/** Maps a file system error to a store error. Omits local paths, since clients see the error. */
export function translateFsError(error: unknown, op: string, key?: string): CodedError {
  if (CodedError.is(error)) return error;
  const errno = errnoOf(error);
  const fields = { op, ...(key === undefined ? {} : { key }), errno };
  if (errno === "ENOSPC" || errno === "EDQUOT" || errno === "EFBIG") {
    return new CodedError("limit_exceeded", "the object store's disk is full", fields, { retryAfterMs: 10_000 });
  }
  if (errno === "EISDIR" || errno === "ENOTDIR") return new CodedError("invalid_argument", "the key is a directory of other keys", fields);
  const refused = errno === "EROFS" || errno === "EACCES" || errno === "EPERM";
  const problem = errno === "EROFS" ? "the object store's disk is read-only" : "the object store's directory cannot be used";
  return new CodedError(
    "store_unavailable",
    problem,
    { ...fields, answer: errno, ...(refused ? { refused } : {}) },
    { retryAfterMs: 5000 },
  );
}
