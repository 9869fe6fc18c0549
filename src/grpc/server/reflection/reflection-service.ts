import { status } from "@grpc/grpc-js";
import type { ServerReflectionRequest__Output } from "../../../proto/gen/grpc/reflection/v1/ServerReflectionRequest.ts";
import type { ServerReflectionResponse } from "../../../proto/gen/grpc/reflection/v1/ServerReflectionResponse.ts";
import type { ServiceHandlers } from "../handler.ts";
import { type DescriptorFile, DescriptorIndex } from "./descriptor-index.ts";

type ResponseBody = Omit<ServerReflectionResponse, "validHost" | "originalRequest">;

/** No symbol has a longer name. The limit also bounds the response, which repeats the request. */
const maxNameLength = 1024;

/** Server reflection; the same handlers serve `v1` and `v1alpha`. */
export function reflectionService(readDescriptorSet: () => Uint8Array, services: () => readonly string[]): ServiceHandlers {
  let index: DescriptorIndex | undefined;
  return {
    ServerReflectionInfo: async function* (
      requests: AsyncIterable<ServerReflectionRequest__Output>,
    ): AsyncGenerator<ServerReflectionResponse> {
      const sent = new Set<DescriptorFile>();
      for await (const request of requests) {
        const { host, ...query } = request;
        if (host.length > maxNameLength || requestedName(query).length > maxNameLength) {
          yield failureResponse(status.INVALID_ARGUMENT, "name too long");
        } else {
          index ??= new DescriptorIndex(readDescriptorSet());
          yield { validHost: host, originalRequest: request, ...responseFor(request, index, services, sent) };
        }
      }
    },
  };
}

function requestedName(request: Omit<ServerReflectionRequest__Output, "host">): string {
  const { fileByFilename, fileContainingSymbol, fileContainingExtension, allExtensionNumbersOfType, listServices } = request;
  const extended = fileContainingExtension?.containingType;
  return fileByFilename ?? fileContainingSymbol ?? extended ?? allExtensionNumbersOfType ?? listServices ?? "";
}

function responseFor(
  request: ServerReflectionRequest__Output,
  index: DescriptorIndex,
  services: () => readonly string[],
  sent: Set<DescriptorFile>,
): ResponseBody {
  const name = requestedName(request);
  switch (request.messageRequest) {
    case "fileByFilename":
      return fileResponse(index.file(name), index, sent);
    case "fileContainingSymbol":
      return fileResponse(index.fileOfSymbol(name), index, sent);
    case "fileContainingExtension":
      return fileResponse(index.fileOfExtension(name, request.fileContainingExtension?.extensionNumber ?? 0), index, sent);
    case "allExtensionNumbersOfType": {
      const numbers = index.extensionNumbers(name);
      if (!numbers) return failureResponse(status.NOT_FOUND, "no such message");
      return { allExtensionNumbersResponse: { baseTypeName: name, extensionNumber: numbers } };
    }
    case "listServices":
      return { listServicesResponse: { service: services().map((service) => ({ name: service })) } };
    default:
      return failureResponse(status.INVALID_ARGUMENT, "the request asks for nothing");
  }
}

/** Responds with the file, and with those of its imports that this stream has not sent yet. */
function fileResponse(file: DescriptorFile | undefined, index: DescriptorIndex, sent: Set<DescriptorFile>): ResponseBody {
  if (!file) return failureResponse(status.NOT_FOUND, "no such file, symbol or extension");
  const unsent = index.withImports(file).filter((other) => other === file || !sent.has(other));
  for (const other of unsent) sent.add(other);
  return { fileDescriptorResponse: { fileDescriptorProto: unsent.map(({ bytes }) => bytes) } };
}

function failureResponse(errorCode: status, errorMessage: string): ResponseBody {
  return { errorResponse: { errorCode, errorMessage } };
}
