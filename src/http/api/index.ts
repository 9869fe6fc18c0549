export { createApi } from "./create-api.ts";
export { describeApi } from "./describe-api.ts";
