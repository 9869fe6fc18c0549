import { reservePort } from "../network/reserved-port.ts";
import { accessKey, secretKey } from "./ceph.ts";
import { installedProgram, type S3Server, startS3Server } from "./s3-server.ts";

const { path, missing } = installedProgram("seaweedfs", "weed");

/** The reason why SeaweedFS cannot run on this machine; undefined if it can. */
export const seaweedfsMissing: string | undefined = missing;

/** Starts SeaweedFS's master, volume server, filer and S3 gateway in one process. */
export async function startSeaweedfs(): Promise<S3Server> {
  const port = await reservePort();
  const args = ["server", "-dir=.", "-ip=127.0.0.1", "-s3", `-s3.port=${port}`, "-s3.port.iceberg=0", "-master.telemetry=false"];
  for (const flag of ["master.port", "volume.port", "filer.port"]) args.push(`-${flag}=${await reservePort()}`);
  for (const service of ["master", "volume", "filer", "s3"]) args.push(`-${service}.port.grpc=${await reservePort()}`);
  // Each bucket takes several volumes.
  args.push(
    "-volume.max=200",
    "-master.volumeSizeLimitMB=256",
    "-master.peers=none",
    "-master.electionTimeout=200ms",
    "-master.heartbeatInterval=50ms",
  );
  args.push("-filer.localSocket=filer.sock", "-s3.localSocket=s3.sock");
  return await startS3Server({ program: path, args, env: { AWS_ACCESS_KEY_ID: accessKey, AWS_SECRET_ACCESS_KEY: secretKey }, port });
}
