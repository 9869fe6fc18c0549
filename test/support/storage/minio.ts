import { reservePort } from "../network/reserved-port.ts";
import { accessKey, secretKey } from "./ceph.ts";
import { installedProgram, type S3Server, startS3Server } from "./s3-server.ts";

const { path, missing } = installedProgram("minio", "minio");

/** The reason why MinIO cannot run on this machine; undefined if it can. */
export const minioMissing: string | undefined = missing;

/** Starts a single MinIO server. `env` has further settings. */
export async function startMinio(env: Readonly<Record<string, string>> = {}): Promise<S3Server> {
  const port = await reservePort();
  return await startS3Server({
    program: path,
    args: ["server", "data", "--quiet", "--address", `127.0.0.1:${port}`],
    env: { MINIO_ROOT_USER: accessKey, MINIO_ROOT_PASSWORD: secretKey, MINIO_BROWSER: "off", MINIO_UPDATE: "off", ...env },
    port,
  });
}
