import { CodedError, parseDuration } from "../../../base/index.ts";
import { type Interceptor, metadataText } from "../server-call.ts";

const key = "gitaly-max-staleness";
const maxMs = 24 * 3_600_000;

/** Parses the `gitaly-max-staleness` metadata. Throws `invalid_argument` if it is not a duration between 0 and one day. */
export function maxStaleness(): Interceptor {
  return (_method, next) => (call) => {
    const text = metadataText(call.metadata, key);
    if (text !== undefined) {
      const ms = parseDuration(text);
      if (typeof ms === "string" || ms > maxMs) {
        throw new CodedError("invalid_argument", `metadata ${key} is not a duration like 5s, of at most a day`, {
          value: text.slice(0, 40),
        });
      }
      call.maxStalenessMs = ms;
    }
    return next(call);
  };
}
