import { CodedError, errnoOf } from "../base/index.ts";

/** The errno of `error` and those of its causes. The storage puts the errno of a local failure in the fields of its error. */
export function errnosOf(error: unknown): ReadonlySet<string> {
  const errnos = new Set<string>();
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    const errno = CodedError.is(cause) ? cause.fields["errno"] : errnoOf(cause);
    if (typeof errno === "string") errnos.add(errno);
  }
  return errnos;
}
