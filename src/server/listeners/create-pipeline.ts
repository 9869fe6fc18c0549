import { type Clock, CodedError, type KnownRepository, startDeadline } from "../../base/index.ts";
import type { Config } from "../../config/index.ts";
import type { ServicesDeps } from "../../grpc/services/index.ts";
import { Pipeline, type PipelineDeps } from "../../policy/admission/index.ts";

interface Deps extends Omit<PipelineDeps, "exists"> {
  readonly repositories: ServicesDeps["repositories"];
  readonly clock: Clock;
}

/** With stale reads, a lookup waits no longer for the object store than a read does. */
const staleLookupMs = 3000;

/** The pipeline that both listeners share. */
export function createPipeline(config: Config, { repositories, limits, audit, clock }: Deps): Pipeline {
  const lookUp = async (name: KnownRepository, signal: AbortSignal) =>
    name.id === undefined ? await repositories().exists(name, signal) : (await repositories().generations?.idOf(name, signal)) === name.id;
  const lookUpBriefly = async (name: KnownRepository, signal: AbortSignal) => {
    using deadline = startDeadline(clock, staleLookupMs, signal);
    try {
      return await lookUp(name, deadline.signal);
    } catch (cause) {
      if (signal.aborted || !deadline.signal.aborted) throw cause;
      throw new CodedError("store_unavailable", "the object store timed out", {}, { retryAfterMs: 2000, cause });
    }
  };
  return new Pipeline({ limits, audit, exists: config.objectStorage.onOutage === "stale" ? lookUpBriefly : lookUp });
}
