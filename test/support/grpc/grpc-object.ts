import { type GrpcObject, loadPackageDefinition } from "@grpc/grpc-js";
import { serviceDefinitions } from "../../../src/proto/index.ts";

/** Clients of grpc-js for the services of proto/. Cast it to the generated `ProtoGrpcType`s. */
export const grpcObject: GrpcObject = loadPackageDefinition(serviceDefinitions);
