import { CodedError, errnoOf, type Fields } from "../../base/index.ts";

/** User-facing errors, by errno. */
const explanations: Readonly<Record<string, { readonly code: "limit_exceeded" | "store_refuses_writes"; readonly message: string }>> = {
  ENOSPC: { code: "limit_exceeded", message: "no space left on the disk of the storage" },
  EDQUOT: { code: "limit_exceeded", message: "the disk quota of the storage is used up" },
  EROFS: { code: "store_refuses_writes", message: "the file system of the storage is read-only" },
  EACCES: {
    code: "store_refuses_writes",
    message: "the node's user may not write to the storage; change the owner or the mode of the directory",
  },
  EPERM: {
    code: "store_refuses_writes",
    message: "the node's user may not write to the storage; change the owner or the mode of the directory",
  },
};

/** Space may be freed at any time, so clients may retry after this delay. */
const fullRetryMs = 10_000;

/** Translates a platform error of a write. Returns any other error unchanged. */
export function writeFailure(error: unknown, fields: Fields): unknown {
  const known = explanations[errnoOf(error) ?? ""];
  if (!known) return error;
  const retry = known.code === "limit_exceeded" ? { retryAfterMs: fullRetryMs } : {};
  return new CodedError(known.code, known.message, fields, { cause: error, ...retry });
}

/** Translates an error that ended a push before any ref moved. The client must learn that its refs are unchanged. */
export function earlyWriteFailure(error: unknown, fields: Fields): unknown {
  const translated = writeFailure(error, fields);
  if (CodedError.is(translated)) return translated;
  const message = "the server could not store the objects, and no ref has moved; push again";
  return new CodedError("store_unavailable", message, fields, { cause: error });
}

/** Translates a platform error of a read. Returns any other error unchanged. */
export function readFailure(error: unknown, fields: Fields): unknown {
  const errno = errnoOf(error);
  if (errno !== "EACCES" && errno !== "EPERM" && errno !== "EIO") return error;
  const message =
    errno === "EIO"
      ? "the disk of the storage fails"
      : "the node's user may not read the repository; change the owner or the mode of its files";
  return new CodedError("failed_precondition", message, fields, { cause: error });
}
