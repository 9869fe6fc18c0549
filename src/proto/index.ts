export { messageCodec, type RequestReader, readDescriptorSet, requestReader, serviceDefinitions } from "./loader.ts";
export { type MethodRoute, methodRoute, valueAt } from "./method-route.ts";
export { protoDir } from "./schema.ts";
