import { errnoOf } from "../base/index.ts";
import type { ClientTls } from "../client/index.ts";
import type { CliClientConfig, CliIo } from "./context.ts";
import { UsageError } from "./errors.ts";

/**
 * The TLS certificates: the CA bundle in `caFile`, and the node's files from the environment or else the configuration file. They are read
 * lazily, for the first TLS connection. Errors of the result: {@link UsageError}.
 */
export function tlsReader(
  caFile: string | undefined,
  { env, readFile }: Pick<CliIo, "env" | "readFile">,
  configured?: CliClientConfig,
): () => ClientTls {
  const read = (path: string | undefined) => {
    try {
      return path ? readFile(path) : undefined;
    } catch (error) {
      throw new UsageError(`cannot read the file ${path}: ${errnoOf(error) ?? "unreadable"}`);
    }
  };
  let tls: ClientTls | undefined;
  return () => {
    if (tls) return tls;
    const ca = read(caFile ?? env["GITALY_TLS_CA_PATH"] ?? configured?.caPath);
    const cert = read(env["GITALY_TLS_CERTIFICATE_PATH"] ?? configured?.certificatePath);
    const key = read(env["GITALY_TLS_KEY_PATH"] ?? configured?.keyPath);
    tls = { ...(ca === undefined ? {} : { ca }), ...(cert === undefined || key === undefined ? {} : { cert, key }) };
    return tls;
  };
}
