import { Pipeline, type PipelineDeps } from "../../../src/policy/admission/index.ts";

/** A pipeline in which every name exists, so that each resolves to itself. */
export function testPipeline(deps: Omit<PipelineDeps, "exists">): Pipeline {
  return new Pipeline({ ...deps, exists: async () => true });
}
