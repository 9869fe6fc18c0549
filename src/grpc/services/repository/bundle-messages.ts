import { status } from "@grpc/grpc-js";
import { CodedError, type RepositoryName } from "../../../base/index.ts";
import { bundle } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, callStatusOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { dataMessages } from "../smart-http/byte-messages.ts";

/**
 * Streams a bundle. Only an empty one ends with FAILED_PRECONDITION: gitaly-backup takes that status for "nothing to back up", and would report
 * success after any other failure that has it.
 */
export async function* bundleMessages(
  deps: Pick<ServicesDeps, "repositories" | "storageNames">,
  name: RepositoryName,
  patterns: AsyncIterable<Uint8Array> | undefined,
  call: CallContext,
): AsyncGenerator<{ readonly data: Uint8Array }> {
  try {
    await using version = await openForRead(deps, name, call);
    yield* dataMessages(bundle(version, patterns, call.signal));
  } catch (error) {
    const { code, message } = callStatusOf(error, "");
    const fields = CodedError.is(error) ? error.fields : {};
    if (code !== status.FAILED_PRECONDITION || fields["isEmpty"] === true) throw error;
    // No `cause`, because it would determine the status.
    throw new CodedError("internal", `create bundle: ${message}`, fields);
  }
}
