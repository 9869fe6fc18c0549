export type { RequestContext } from "./pipeline.ts";
export { type AdmittedRequest, type IncomingRequest, Pipeline, type PipelineDeps } from "./pipeline.ts";
export { gitNames, lfsNames } from "./resolve-name.ts";
export { localRead, openPolicy, type RoutePolicy, readPolicy, unlimitedRead, writePolicy } from "./route-policy.ts";
