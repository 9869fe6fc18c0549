export { createGrpcAccess, type GrpcAccess, isTokenRefusal } from "./grpc-access.ts";
export { grpcToken, wrongSignature } from "./grpc-token.ts";
export { HttpAccess, type HttpAccessDeps } from "./http-access.ts";
export { type Operation, type Principal, readCredentials } from "./http-authenticator.ts";
export {
  type HttpDownload,
  type HttpPost,
  type HttpPostResponse,
  type HttpRoute,
  postJson,
  type StartDownload,
  startDownload,
} from "./http-client.ts";
export { readPasswords } from "./http-password-file.ts";
export { relayHeader } from "./http-relay-credentials.ts";
export { RepositoryTokens, type TokenRevocations } from "./http-repository-tokens.ts";
export { webhookSignature } from "./http-webhook.ts";
export type { HttpAuth } from "./open-http-authenticator.ts";
export { acceptedTokens, secretForms } from "./shared-secret.ts";
