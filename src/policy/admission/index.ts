export { type AdmittedRequest, type IncomingRequest, Pipeline, type PipelineDeps } from "./pipeline.ts";
export type { RequestContext } from "./request-context.ts";
export { gitNames, lfsNames } from "./resolve-name.ts";
export { localRead, openPolicy, type RoutePolicy, readPolicy, unlimitedRead, writePolicy } from "./route-policy.ts";
