import { normalizeText, withoutLineEnd } from "../base/index.ts";
import type { ClientTls } from "../client/index.ts";
import type { CliClientConfig, CliIo } from "./context.ts";
import { readUserFile } from "./user-files.ts";

/**
 * The TLS certificates: the CA bundle in `caFile`, and the node's files from the environment or else the configuration file. They are read
 * lazily, for the first TLS connection. Errors of the result: `UsageError`.
 */
export function tlsReader(
  caFile: string | undefined,
  io: Pick<CliIo, "cwd" | "env" | "readFile">,
  configured?: CliClientConfig,
): () => ClientTls {
  const { env } = io;
  const read = (path: string | undefined) => (path ? normalizeText(readUserFile(withoutLineEnd(path), "file", io)) : undefined);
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
