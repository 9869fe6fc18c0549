export { deferred } from "../../../src/base/index.ts";
