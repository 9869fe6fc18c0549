import { type Random, randomHex } from "../../../base/index.ts";
import { type Interceptor, metadataText } from "../server-call.ts";

const key = "x-gitlab-correlation-id";

/** Keeps the client's correlation id or creates one, and sends it with the response. */
export function correlationId(random: Random): Interceptor {
  return (_method, next) => (call) => {
    const given = metadataText(call.metadata, key);
    call.correlationId = given !== undefined && /^[\x21-\x7e]{1,128}$/.test(given) ? given : randomHex(random, 16);
    call.header[key] = call.correlationId;
    return next(call);
  };
}
