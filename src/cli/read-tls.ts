import { errnoOf } from "../base/index.ts";
import type { ClientTls } from "../client/index.ts";
import type { CliClientConfig, CliIo } from "./context.ts";
import { UsageError } from "./errors.ts";

/**
 * The certificates for requests over TLS: the CA bundle in `caFile`, and what the environment or else the configuration file names for a
 * node. They are read when the first TLS connection needs them. Errors of the result: {@link UsageError}.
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
