import { grpcUrl, hostPort } from "../base/index.ts";
import { isWildcard } from "./addresses.ts";
import type { Config, ListenAddress } from "./config.ts";
import { validatedConfig } from "./load-config.ts";
import { type ConfigInput, mergeSources } from "./merge.ts";

/** What a command needs to call the node that a configuration describes, on that node's host. */
export interface ClientConfig {
  /** `http://HOST:PORT`, `grpcs://HOST:PORT` or `unix:PATH`. */
  readonly addr: string;
  readonly token: string | undefined;
  readonly caPath: string | undefined;
  readonly certificatePath: string | undefined;
  readonly keyPath: string | undefined;
}

/** Reads the node's configuration as a client. Errors: those of `loadConfig`. */
export function loadClientConfig(input: Omit<ConfigInput, "flags">): ClientConfig {
  // The node may get its --insecure on the command line.
  const merged = mergeSources({ ...input, flags: { insecure: true } });
  // A client never sends the second token, so it keeps working while that file is unreadable or being replaced.
  const settings = new Map([...merged.settings].filter(([key]) => key !== "auth.second_token"));
  const problems = merged.problems.filter(({ name }) => !/auth.second_token/i.test(name));
  const config = validatedConfig({ ...merged, settings, problems }, input.cwd);
  const { caPath, clientCaPath } = config.tls;
  // The user may lack permission to read the node's key, and needs it only for mutual TLS.
  const { certificatePath, keyPath } = clientCaPath === undefined ? { certificatePath: undefined, keyPath: undefined } : config.tls;
  return { addr: localGrpcUrl(config), token: config.auth.token, caPath, certificatePath, keyPath };
}

/** The URL at which a node with this configuration accepts gRPC requests from its own host. */
export function localGrpcUrl({ grpc, grpcOverTls, socketPath, advertiseHost }: Config): string {
  const local = ({ host }: ListenAddress) => (isWildcard(host) ? "127.0.0.1" : host);
  if (grpc) return `http://${hostPort(local(grpc), grpc.port)}`;
  if (socketPath !== undefined || !grpcOverTls) return `unix:${socketPath}`;
  // The certificate is for the advertised name.
  return grpcUrl(hostPort(advertiseHost ?? local(grpcOverTls), grpcOverTls.port), true);
}
