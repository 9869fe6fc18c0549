export {
  type AdmittedRequest,
  type IncomingRequest,
  localRead,
  openPolicy,
  Pipeline,
  type PipelineDeps,
  type RequestContext,
  type RoutePolicy,
  readPolicy,
  unlimitedRead,
  writePolicy,
} from "./pipeline.ts";
export { gitNames, lfsNames } from "./resolve-name.ts";
