export { messageCodec, protoDir, readDescriptorSet, requestFieldCounter, serviceDefinitions } from "./loader.ts";
export { type MethodRoute, methodRoute, valueAt } from "./method-route.ts";
